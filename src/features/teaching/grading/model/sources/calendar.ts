/**
 * The words in a date: months and weekdays in the languages of course sites, and the names of time zones.
 */
import { withoutAccents } from '../class/spelling.ts';

/** A slash separates the forms of one month. Abbreviations that only drop the end need no entry. */
const NAMES = {
  ar: {
    months: 'يناير فبراير مارس أبريل مايو يونيو يوليو أغسطس سبتمبر أكتوبر نوفمبر ديسمبر',
    weekdays: 'الاثنين الثلاثاء الأربعاء الخميس الجمعة السبت الأحد',
  },
  bg: {
    months: 'януари февруари март април май юни юли август септември октомври ноември декември',
    weekdays: 'понеделник пн вторник сряда четвъртък чт петък пт събота сб неделя нд',
  },
  ca: {
    months: 'gener febrer març abril maig juny juliol agost setembre octubre novembre desembre',
    weekdays: 'dilluns dl dimarts dt dimecres dc dijous dj divendres dv dissabte ds diumenge dg',
  },
  cs: {
    months: `ledna/leden února března/březen dubna/duben května/květen června/červen/čvn
      července/červenec/čvc srpna/srpen září října/říjen listopadu prosince/prosinec`,
    weekdays: 'pondělí úterý středa čtvrtek pátek sobota neděle',
  },
  da: {
    months: 'januar februar marts april maj juni juli august september oktober november december',
    weekdays: 'mandag tirsdag onsdag torsdag fredag lørdag søndag',
  },
  de: {
    months: `januar/jänner februar märz/mrz april mai juni juli august september oktober november
      dezember`,
    weekdays: 'montag dienstag mittwoch donnerstag freitag samstag sonntag mo di mi do fr sa so',
  },
  el: {
    months: `ιανουαρίου φεβρουαρίου μαρτίου απριλίου μαΐου ιουνίου ιουλίου αυγούστου σεπτεμβρίου
      οκτωβρίου νοεμβρίου δεκεμβρίου`,
    weekdays: 'δευτέρα τρίτη τετάρτη πέμπτη παρασκευή σάββατο κυριακή',
  },
  en: {
    months: 'january february march april may june july august september october november december',
    weekdays: 'monday tuesday wednesday thursday friday saturday sunday',
  },
  es: {
    months: 'enero febrero marzo abril mayo junio julio agosto septiembre octubre noviembre diciembre',
    weekdays: 'lunes martes miércoles jueves viernes sábado domingo',
  },
  fi: {
    months: `tammikuuta helmikuuta maaliskuuta huhtikuuta toukokuuta kesäkuuta heinäkuuta elokuuta
      syyskuuta lokakuuta marraskuuta joulukuuta`,
    weekdays: 'maanantai tiistai keskiviikko torstai perjantai lauantai sunnuntai',
  },
  fr: {
    months: 'janvier février mars avril mai juin juillet août septembre octobre novembre décembre',
    weekdays: 'lundi mardi mercredi jeudi vendredi samedi dimanche',
  },
  hr: {
    months: `siječnja/siječanj veljače/veljača ožujka/ožujak travnja/travanj svibnja/svibanj
      lipnja/lipanj srpnja/srpanj kolovoza rujna/rujan listopada studenoga/studeni
      prosinca/prosinac`,
    weekdays: 'ponedjeljak utorak srijeda četvrtak petak subota nedjelja',
  },
  hu: {
    months: `január február március április május június július augusztus szeptember október november
      december`,
    weekdays: 'hétfő kedd szerda csütörtök péntek szombat vasárnap',
  },
  id: {
    months: 'januari februari maret april mei juni juli agustus september oktober november desember',
    weekdays: 'senin selasa rabu kamis jumat sabtu minggu',
  },
  it: {
    months: `gennaio febbraio marzo aprile maggio giugno luglio agosto settembre ottobre novembre
      dicembre`,
    weekdays: 'lunedì martedì mercoledì giovedì venerdì sabato domenica',
  },
  ja: {
    months: '',
    weekdays: '月曜日 火曜日 水曜日 木曜日 金曜日 土曜日 日曜日',
  },
  ko: {
    months: '',
    weekdays: '월요일 화요일 수요일 목요일 금요일 토요일 일요일',
  },
  nb: {
    months: 'januar februar mars april mai juni juli august september oktober november desember',
    weekdays: 'mandag tirsdag onsdag torsdag fredag lørdag søndag',
  },
  nl: {
    months: 'januari februari maart/mrt april mei juni juli augustus september oktober november december',
    weekdays: 'maandag dinsdag woensdag donderdag vrijdag zaterdag zondag ma di wo do vr za zo',
  },
  pl: {
    months: `stycznia/styczeń lutego/luty marca/marzec kwietnia/kwiecień maja czerwca/czerwiec
      lipca/lipiec sierpnia/sierpień września/wrzesień października listopada grudnia/grudzień`,
    weekdays: 'poniedziałek wtorek środa czwartek piątek pt sobota niedziela',
  },
  pt: {
    months: 'janeiro fevereiro março abril maio junho julho agosto setembro outubro novembro dezembro',
    weekdays: 'segunda feira terça quarta quinta sexta sábado domingo',
  },
  ro: {
    months: `ianuarie februarie martie aprilie mai iunie iulie august septembrie octombrie noiembrie/nov
      decembrie`,
    weekdays: 'luni marți miercuri joi vineri sâmbătă duminică',
  },
  ru: {
    months: `января/январь февраля/февраль марта апреля/апрель мая/май июня/июнь июля/июль августа
      сентября/сентябрь октября/октябрь ноября/ноябрь декабря/декабрь`,
    weekdays: 'понедельник пн вторник среда четверг чт пятница пт суббота сб воскресенье вс',
  },
  sk: {
    months: `januára februára marca/marec apríla mája júna júla augusta septembra/september
      októbra/október novembra/november decembra/december`,
    weekdays: 'pondelok utorok streda štvrtok piatok sobota nedeľa',
  },
  sv: {
    months: 'januari februari mars april maj juni juli augusti september oktober november december',
    weekdays: 'måndag tisdag onsdag torsdag fredag lördag söndag',
  },
  tr: {
    months: 'ocak şubat mart nisan mayıs haziran temmuz ağustos eylül ekim kasım aralık',
    weekdays: 'pazartesi pzt salı çarşamba perşembe cuma cumartesi cmt pazar',
  },
  uk: {
    months: `січня/січень лютого/лютий березня/березень квітня/квітень травня/травень червня/червень
      липня/липень серпня/серпень вересня/вересень жовтня/жовтень листопада грудня/грудень`,
    weekdays: 'понеділок пн вівторок вт середа ср четвер чт пʼятниця пт субота сб неділя нд',
  },
  zh: {
    months: '十一月 十二月',
    weekdays: '星期一 周一 星期二 周二 星期三 周三 星期四 周四 星期五 周五 星期六 周六 星期日 周日',
  },
};

const splitWords = (text: string): readonly string[] => withoutAccents(text).split(/\s+/);

export const LANGUAGES = Object.values(NAMES).map(({ months, weekdays }) => ({
  months: splitWords(months).map((forms) => forms.split('/')),
  weekdays: splitWords(weekdays),
}));

const ZONES: readonly (readonly [hoursFromUtc: number | null, names: string])[] = [
  [-10, 'hst'],
  [-9, 'akst'],
  [-8, 'pst akdt'],
  [-7, 'mst pdt'],
  [-6, 'mdt'],
  [-5, 'est cdt'],
  [-4, 'edt'],
  [-3, 'adt brt'],
  [0, 'z utc gmt wet wez'],
  [1, 'cet mez west wesz'],
  [2, 'cest mesz eet oez sast'],
  [3, 'eest oesz msk'],
  [8, 'hkt sgt awst'],
  [9, 'jst kst'],
  [10, 'aest'],
  [11, 'aedt'],
  [12, 'nzst'],
  [13, 'nzdt'],
  // These mean different offsets in different countries or seasons.
  [null, 'ast bst cst ist et ct mt pt'],
  // "Anywhere on Earth" is a common zone for deadlines.
  [-12, 'aoe'],
];

/** The offset from UTC in hours, by the zone's name in lower case. Null if the name is ambiguous. */
export const ZONE_HOURS: ReadonlyMap<string, number | null> = new Map(
  ZONES.flatMap(([hours, names]) => names.split(' ').map((name) => [name, hours] as const)),
);
