// What the search knows about each language.
import { stemmer as english } from "@orama/stemmers/english";
import { stemmer as german } from "@orama/stemmers/german";

/**
 * @typedef {object} Language
 * @property {(word: string) => string} stem
 * @property {string} stopWords Words that say nothing about a question's subject.
 * @property {string} weakWords Words that mostly frame a question. They are rare in the passages, but must count for little.
 * @property {RegExp} refersBack Matches a sentence that makes sense only after the previous one.
 * @property {RegExp} [inflected] Matches a word whose ending shows that it isn't a name, even if the dictionary lacks it.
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
      why will with he she his her him itself themselves ourselves someone somebody something here ok okay
      wouldn't shouldn't wasn't hasn't haven't won't would you your`,
    weakWords: `came current end exactly fix handle idea rather stay system told try user again always another anything bad basically beginner before best better between both case cause come compare difference differ during
      else ever everything example exist forever give go goes good keep know like look make many matter more much need never no now
      often only other out over own point possible problem right same see simple simply still sure take tell thing through too under understand until
      up use versus vs want way without work wrong`,
    refersBack: /^(It|Its|That|This|These|Those|They|So|But|Then|Otherwise|Both|All three)\b/,
    formsCompounds: false,
    synonyms: [
      "node, server, machine, member, instance, peer, pod, host",
      "leader, master, primary",
      "follower, standby, secondary, replica, slave",
      "crash, die, dies, dead, died, dying, down, goes down, went down, fail, failure, offline, killed",
      "failover, fail over, take over, took over, takeover",
      "network partition, network split, netsplit, cut off, isolated, disconnected",
      "quorum, majority",
      "timeout, timer, time out",
      "choose, chosen, decide, pick, select, prefer",
      "tune, configure, set, choose",
      "difference, differ, versus, vs, compare",
      "rejoin, return, come back, came back, reconnect",
      "old, older, stale, outdated, out of date, former, earlier, previous",
      "restart, reset",
      "restart, reboot",
      "disk, persist, durable, fsync",
      "lose, lost, loss",
      "duplicate, twice, double",
      "split vote, tie, tied",
      "pause, freeze, froze, frozen, hang, stall",
      "stuck, unresponsive, hung",
      "garbage collection, gc",
      "clock drift, clock skew",
      "byzantine, malicious, lie, lying",
      "leaderless, without leader, no leader",
      "transfer, handover, handoff, hand over, switchover",
      "detect, notice, know, find out, figure out, realize",
      "increase, increment, rise, grow, inflated",
      "reorder, out of order",
      "linearizable, strongly consistent, strong consistency",
      "witness, arbiter, tiebreaker",
      "simulation, simulator, animation",
      "application, app, service, microservice",
      "lock, mutex",
      "stale leader, zombie",
      "fencing token, sequencer",
      "acquire, grab, obtain",
      "hold, held",
      "catch up, caught up",
      "write, wrote, written",
      "overwrite, overwritten, clobber",
      "lost, disappear, vanish",
      "trade-off, tradeoff",
      "fast, quick, quickly",
      "whole, entire",
      "blip, hiccup, glitch",
      "standby, backup, spare",
      "deploy, deployment, rollout",
      "release, unlock",
      "wake, woke",
      "oom, out of memory, crash",
      "job, task",
      "database, db",
      "ttl, expiry, expire, run out",
      "retry, resend, resubmit",
      "synchronous, sync",
      "asynchronous, async",
      "high availability, highly available, ha",
      "guarantee, ensure, make sure",
      "same time, simultaneously, concurrently",
      "think, believe",
      "multiple, several, multi",
      "holder, owner",
      "renew, extend",
      "lag, behind",
      "downside, drawback, disadvantage",
      "random, jitter",
      "term, epoch",
      "acknowledge, ack, confirm",
      "middle, mid, midway, halfway",
      "single point of failure, spof",
      "throughput, performance, faster",
      "data center, datacenter, dc, region, site, availability zone, az",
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
      "six, 6",
      "seven, 7",
    ],
  },
  de: {
    // The stemmer reads "ä" as "a", and people without that key type "ae".
    stem: (word) => german(word.replace(/(?<![aeq])([aou])e/g, "$1")),
    stopWords: `aber alle als also am an auch auf aus bedeutet bei beim bin bis da damit dann darf das dass dem den denn der des
      die dies diese dieser dieses doch du durch eigentlich ein eine einem einen einer eines er es für gibt hab habe haben hat ich ihr
      im in ist kann kein keine keinen können man mein meine meinem meinen meiner mich mir mit muss müssen nach nicht noch ob oder
      passiert sein seine sich sie sind so soll sollte über um und vom von wann war warum was welche welchem welchen welcher welches
      wenn wer werden weshalb wie wieso wir wird wo wofür wozu wurde zu zum zur zwischen`,
    weakWords: `dafür sorge andere arbeitet beide besser beste brauche braucht funktioniert geben geht genau gleich gut immer lange machen macht
      mehr möglich nie nur nutzen ohne schon sinn überhaupt unterschied vergleich versus verwenden viel viele vor vs während weiß wieder
      wirklich`,
    refersBack: /^(Er|Sie|Es|Diese[rs]?|Das ist|Deshalb|Also|Aber|Dann|Damit|Sonst|Beide|Alle drei)\b/,
    inflected: /^\p{Ll}{3,}(e[mnrs]?|[^s]t|lich|ig|isch|bar|sam|weise|end)$/u,
    formsCompounds: true,
    synonyms: [
      "knoten, node, server, rechner, maschine, mitglied, instanz",
      "leader, anführer, master, primary, primär",
      "follower, standby, replika, replikat",
      "absturz, abstürzt, ausfällt, abstürzen, abgestürzt, stürzt, ausfall, ausfallen, ausgefallen, fällt, tot, stirbt, crash",
      "wahl, election, gewählt",
      "stimme, vote",
      "heartbeat, herzschlag, lebenszeichen",
      "netzwerkpartition, abgeschnitten, isoliert, getrennt",
      "quorum, mehrheit",
      "timeout, timer, zeitlimit",
      "term, amtszeit, wahlperiode",
      "lock, sperre",
      "job, aufgabe, cronjob",
      "ausführen, ausgeführt, laufen, läuft",
      "ständig, dauernd",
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
