// What the search knows about each language, besides the glossary's synonyms.
import { stemmer as english } from "@orama/stemmers/english";
import { stemmer as german } from "@orama/stemmers/german";

/**
 * @typedef {object} Language
 * @property {(word: string) => string} stem
 * @property {string} stopWords Words that say nothing about a question's subject.
 * @property {{ ofNamed: RegExp, ofAll: RegExp, otherWords: string }} [comparison] Recognizes a request to compare
 *   two named algorithms, or all of them. `otherWords` may accompany their names.
 * @property {string} weakWords Words that mostly frame a question. They are rare in the passages, but must count for little.
 * @property {string[]} subjects Phrases for what the whole site is about. Like weak words, they count for little.
 * @property {RegExp} refersBack Matches a sentence that makes sense only after the previous one.
 * @property {RegExp} howTo Matches a query that asks how to do something.
 * @property {RegExp} inflected Matches a word whose ending shows that it isn't a name.
 * @property {RegExp} beforeName Matches the start of a query if a system's name is likely to come next.
 * @property {boolean} capitalizesNouns
 * @property {boolean} formsCompounds Whether any two words can be written as one.
 * @property {string[]} synonyms Each is a comma-separated list of everyday words and phrases for one thing.
 */

/** @type {Record<string, Language>} */
const LANGUAGES = {
  en: {
    stem: english,
    stopWords: `a about actually after all also am an and any are aren't as at be because been being but by can can't cannot
      cant could did didn't do does doesn't doesnt doing don't dont each explain for from get gets got had happen happens has have
      how i if in into is isn't it its just me mean means might must my not of on or our please really shall should so some
      than that the their them then there these they this those to us very was we were what whats when where whether which while who
      why will with won't would you your`,
    comparison: {
      ofNamed: /\b(vs|versus|or|compar\w+|differ\w*|better|faster|pros|trade.?offs?)\b/i,
      ofAll: /\b(trade.?offs?|(which|best|compare|comparison).*algorithms?|algorithms? compar\w+)\b/i,
      otherWords: `algorithm choose comparison complexity cons consensus consistency election failover faster leader multi
        pick pros protocol recipe speed table trade-off tradeoff trade off`,
    },
    weakWords: `again always another anything bad basically beginner before best better between both case cause come compare difference differ during
      else ever everything example exist forever give go good keep know like look make many matter more much need never no now
      often only other out over own point possible problem right same see simple simply still sure take tell thing through too under understand until
      up use versus vs want way without work wrong`,
    subjects: ["leader election"],
    refersBack: /^(It|Its|That|This|These|Those|They|So|But|Then|Otherwise|Both|All three)\b/,
    howTo:
      /^\s*(add|change|create|crash (a|the)|cut|disable|enable|export|heal|isolate|kill|make|pause|restart|resume|set|show|slow down|turn)\b|\b(how (do|can|would) (i|you|we)|how to|can i|i want|i'd like|where|button|menu|simulat\w+)\b/i,
    inflected: /^[a-z]{3,}(ed|ing|ly|ous|ful|less|able|ible|ish|est|[^s]s)$/,
    beforeName:
      /(^|\b(does|do|did|can|will|would|is|has|in|for|with|like|about|on|use|using|vs|versus|and|or|than|how))\W*$/i,
    capitalizesNouns: false,
    formsCompounds: false,
    synonyms: [
      "node, server, machine, member, instance, peer, pod",
      "leader, master, primary",
      "follower, standby, secondary, replica",
      "crash, die, dies, dead, down, fail, killed",
      "failover, fail over, take over",
      "network partition, netsplit, cut off, isolated, disconnected",
      "quorum, majority",
      "timeout, timer, time out",
      "choose, pick, select, prefer",
      "tune, configure, set, choose",
      "difference, differ, versus, vs, compare",
      "rejoin, return, come back, reconnect",
      "old, older, stale, outdated, former, earlier, previous",
      "restart, reset",
      "restart, reboot",
      "disk, persist, durable, fsync",
      "lose, lost, loss",
      "duplicate, twice",
      "split vote, tie",
      "pause, freeze, hang, stall",
      "stuck, unresponsive, hung",
      "garbage collection, gc",
      "clock drift, clock skew",
      "byzantine, malicious, lie, lying",
      "leaderless, without leader, no leader",
      "transfer, handover, handoff, hand over, switchover",
      "detect, notice, know, find out",
      "increase, increment, rise, grow, inflated",
      "reorder, out of order",
      "linearizable, strongly consistent, strong consistency",
      "witness, arbiter, tiebreaker",
      "simulation, simulator, app, animation",
      "throughput, performance, faster",
      "data center, datacenter, dc, region, site, availability zone",
      "membership change, reconfiguration, resize",
      "flapping, keeps changing, frequent leader changes",
      "mistake, bug, pitfall",
      "safe, correct",
      "unsafe, incorrect",
      "prevent, avoid, stop",
      "need, require, necessary",
      "reply, response, respond",
      "kubernetes, k8s",
      "postgres, postgresql",
      "zookeeper, zk",
      "mongodb, mongo",
      "cockroachdb, cockroach",
      "one, 1, single",
      "two, 2",
      "three, 3",
      "four, 4",
      "five, 5",
    ],
  },
  de: {
    stem: german,
    stopWords: `aber alle als also am an auch auf aus bedeutet bei beim bin bis da damit dann darf das dass dem den denn der des
      die dies diese dieser dieses doch du durch eigentlich ein eine einem einen einer eines er es für gibt hab habe haben hat ich ihr
      im in ist kann kein keine keinen können man mein meine meinem meinen meiner mich mir mit muss müssen nach nicht noch ob oder
      passiert sein seine sich sie sind so soll sollte über um und vom von wann war warum was welche welchem welchen welcher welches
      wenn wer werden weshalb wie wieso wir wird wo wofür wozu wurde zu zum zur zwischen`,
    comparison: {
      ofNamed: /\b(vs|versus|oder|gegen|vergleich\w*|unterschied\w*|besser|schneller)\b/i,
      ofAll: /abwägung|(welche|beste|vergleich).*algorithm/i,
      otherWords: `Abwägung Algorithmus Algorithmen besser gegen Leader Multi Nachteile nehmen Protokoll Rezept schneller Tabelle Vorteile Wahl`,
    },
    weakWords: `andere arbeitet beide besser beste brauche braucht funktioniert geben geht genau gleich gut immer lange machen macht
      mehr möglich nie nur nutzen ohne schon sinn überhaupt unterschied vergleich versus verwenden viel viele vor vs während weiß wieder
      wirklich`,
    subjects: ["Leader Election", "Leader-Wahl"],
    refersBack: /^(Er|Sie|Es|Diese[rs]?|Das ist|Deshalb|Also|Aber|Dann|Damit|Sonst|Beide|Alle drei)\b/,
    howTo:
      /(ändern|anhalten|anzeigen|einstellen|erstellen|hinzufügen|schalten|starten|trennen)\s*$|\b(wie \S+ (ich|man)|kann (ich|man)|ich (will|möchte)|wo|button|knopf|menü|simul\w+)(?!\w)/i,
    inflected: /^\p{Ll}{3,}(e[mnrs]?|t|lich|ig|isch|bar|sam|weise|end)$/u,
    beforeName:
      /(^|\b(bei|in|mit|von|für|hat|kann|ist|macht|nutzt|verwendet|wählt|funktioniert|verliert|braucht|und|oder|vs|als|wie))\P{L}*$/iu,
    capitalizesNouns: true,
    formsCompounds: true,
    synonyms: [
      "knoten, node, server, rechner, maschine, mitglied, instanz",
      "leader, anführer, master, primary",
      "follower, standby, replika, replikat",
      "absturz, abstürzen, abgestürzt, stürzt, ausfall, ausfallen, ausgefallen, fällt, tot, stirbt, crash",
      "wahl, election, gewählt",
      "stimme, vote",
      "heartbeat, herzschlag, lebenszeichen",
      "netzwerkpartition, abgeschnitten, isoliert, getrennt",
      "quorum, mehrheit",
      "timeout, timer, zeitlimit",
      "term, amtszeit, wahlperiode",
      "lock, sperre",
      "unterschied, unterscheiden, versus, vs, vergleich",
      "zurückkehren, zurückkommen, rückkehr",
      "alt, veraltet, früher",
      "festplatte, platte, persistent, dauerhaft",
      "verlieren, verloren, verlust",
      "doppelt, zweimal, duplikat",
      "split vote, patt, stimmengleichheit, gleichstand",
      "zufällig, zufall, randomisiert",
      "garbage collection, gc",
      "byzantinisch, bösartig, lügen, lügt",
      "rechenzentrum, rechenzentren, region, standort",
      "konsens, consensus",
      "übergabe, übertragen, transfer",
      "erkennen, merken, bemerken, wissen, weiß",
      "fehler, bug",
      "verhindern, vermeiden",
      "brauchen, braucht, benötigen, nötig",
      "kubernetes, k8s",
      "postgres, postgresql",
      "zookeeper, zk",
      "mongodb, mongo",
      "cockroachdb, cockroach",
      "zwei, 2",
      "drei, 3",
      "vier, 4",
      "fünf, 5",
    ],
  },
};

/**
 * @param {string} tag
 * @returns {Language} English for a language without an entry, because untranslated text is English.
 */
export function languageRules(tag) {
  return LANGUAGES[tag] ?? LANGUAGES.en;
}
