package io.aion.lists;

import static java.util.Map.entry;

import io.aion.text.TimeSpans;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The column headers and cell values that a CSV file of alarm limits may use, in English, German and Japanese. */
final class LimitColumns {

    private static final String LOW_WORDS = "low lo min unten";
    private static final String HIGH_WORDS = "high hi max oben";

    /**
     * The built-in headers by column key. They are frozen: a list with other headers needs a {@link ColumnMapping}.
     * The headers of a key are separated by spaces, in order of precedence. The headers "min" and "max" come last,
     * because they often mean the sensor's range. A trip limit is the outer, more severe level (low-low or high-high).
     */
    static final Map<String, String> HEADERS = Map.ofEntries(
            entry("machine", "machine machinename device devicename plc maschine 設備名 sps gerät 設備 装置名"),
            entry("tag", "tag tagname タグ名 タグ name symbol variable signal messstelle bezeichnung 名前 名称 信号名"),
            entry(
                    "low",
                    spellings("alarm 警報", LOW_WORDS + " 下限")
                            + spellings("", "low lower lo l untergrenze unterer untere ugw 下限 min minimum")),
            entry(
                    "high",
                    spellings("alarm 警報", HIGH_WORDS + " 上限")
                            + spellings("", "high upper hi h obergrenze oberer obere ogw 上限 max maximum")),
            entry("warning low", spellings("warning warn warnung 警告 注意", LOW_WORDS + " 下限") + "unterewarngrenze"),
            entry("warning high", spellings("warning warn warnung 警告 注意", HIGH_WORDS + " 上限") + "oberewarngrenze"),
            entry("trip low", spellings(" alarm", "ll lolo lowlow 下下限 下々限") + spellings("trip abschaltung", LOW_WORDS)),
            entry(
                    "trip high",
                    spellings(" alarm", "hh hihi highhigh 上上限 上々限") + spellings("trip abschaltung", HIGH_WORDS)),
            entry("enabled", "enabled alarmenabled enable active aktiv aktiviert 有効"),
            entry("hysteresis", "hysteresis deadband hysterese ヒステリシス"),
            entry("delay", "delay delays ondelay delaytime verzögerung verzögerungszeit 遅延 遅延時間"),
            entry("priority", "priority priorität prio 優先度"),
            entry("text", "text message alarmtext meldung meldetext メッセージ"),
            entry("while", "while onlywhile onlywhen onlyif enabletag nurwenn freigabevariable 監視条件タグ"),
            entry("clear delay", "cleardelay clearafter offdelay ausschaltverzögerung 復帰遅延"),
            // The columns with the prefix "list" apply only to an alarm list (see AlarmRows).
            entry(
                    "list tag",
                    "triggertag triggervariable plctag alarmtag sourcetag tag tagname hmitag タグ名 タグ variable word faultword alarmword störwort symbol signal trigger name address bitaddress plcaddress adresse アドレス デバイス"),
            entry(
                    "list text",
                    "text message alarmtext alarmmessage messagetext eventtext meldung meldetext störtext メッセージ 警報内容 異常内容 texten textde content description alarmdescription desc beschreibung alarmname alarm comment kommentar コメント"),
            entry("list bit", "triggerbit triggerbitnumber triggerbitnummer bit bitnumber bitno bitnummer bitnr ビット"),
            entry("list priority", "priority alarmpriority priorität prio 優先度 severity 重要度"),
            entry("list class", "alarmclass class meldeklasse klasse"),
            entry(
                    "list mode",
                    "limitmode triggermode alarmmode operator comparison condition triggercondition alarmcondition triggertype alarmwhen activelevel alarmtype type mode bedingung 条件"),
            entry("list name", "alarmname name alarm code alarmcode alarmid id"),
            // These columns may invert a row, but vendors disagree on their meaning.
            entry(
                    "list polarity",
                    "polarity normalstate normalvalue normal invert inverted edge contact logic trigger"),
            entry("list limit", "limit limitvalue alarmlimit setpoint alarmsetpoint threshold grenzwert 設定値 しきい値"),
            entry("list value", "triggervalue alarmvalue alarmstate activestate value"),
            entry("list clear at", ""));

    static final Map<String, String> PRIORITY_BY_WORD = indexByWord(Map.of(
            "high",
            "high critical urgent highest emergency error errors fault trip alarm alarms fehler störung störungen 重故障 hoch kritisch 高 緊急",
            "normal",
            "normal medium med middle major warning warnings warnung warnungen 軽故障 mittel 中",
            "low",
            "low lowest minor info information advisory diagnostic niedrig 低"));
    static final Map<String, Boolean> ENABLED_BY_WORD = indexByWord(Map.of(
            true, "yes y true 1 on x enabled ja wahr ein aktiv 有効 はい ○",
            false, "no n false 0 off disabled nein falsch aus inaktiv 無効 いいえ ×"));

    private static final Set<String> KNOWN_HEADERS = indexByWord(HEADERS).keySet();
    private static final Set<String> LIMIT_LIST_HEADERS = HEADERS.entrySet().stream()
            .filter(column -> !column.getKey().startsWith(AlarmRows.ALARM_LIST_PREFIX))
            .flatMap(column -> Stream.of(column.getValue().split(" ")))
            .collect(Collectors.toSet());
    /** Matches the unit in headers such as {@code max [°c]}, {@code delay in s} and {@code delay_ms}. */
    private static final Pattern UNIT_SUFFIX =
            Pattern.compile("(?:[\\[(]| in |[ _](?=°|m?s$|sec$|min$))([^\\[\\]()]{1,20})[\\])]?$");

    private LimitColumns() {}

    /** Returns the key that the setting {@code columns} has for a column, such as {@code tripHigh}. */
    static String settingKey(String columnKey) {
        String words = columnKey.replace(AlarmRows.ALARM_LIST_PREFIX, "").replace("mode", "condition");
        return Pattern.compile(" (.)")
                .matcher(words)
                .replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT));
    }

    static boolean isLimitsHeader(Set<String> columns) {
        return columns.contains("tag") && hasLimitColumn(columns);
    }

    static boolean hasLimitColumn(Set<String> columns) {
        return columns.stream().anyMatch(LimitColumns::isLimitColumn);
    }

    static boolean isLimitColumn(String key) {
        return key.endsWith("low") || key.endsWith("high");
    }

    /**
     * Returns the keys of the columns that state a tag's range. Their headers speak of an alarm less clearly than
     * another limit's header does, as {@code Min} beside {@code High}, or {@code Lower} beside {@code Alarm High}.
     */
    static Set<String> rangeColumns(Map<String, Integer> indexes, List<String> headerKeys) {
        Map<String, Integer> rankByKey = new HashMap<>();
        indexes.keySet().stream().filter(LimitColumns::isLimitColumn).forEach(key -> {
            String header = headerKeys.get(indexes.getOrDefault(key, 0));
            boolean namesAlarm = header.matches(".*(alarm|warn|trip|abschaltung|警|注意).*");
            // "Alarm HH" says nothing about the columns L and H.
            rankByKey.put(key, namesAlarm ? key.startsWith("trip") ? 1 : 2 : header.matches(".*(min|max).*") ? 0 : 1);
        });
        int bestRank = rankByKey.values().stream().max(Integer::compare).orElse(0);
        rankByKey
                .entrySet()
                .removeIf(column -> column.getValue() >= (column.getKey().startsWith("trip") ? 1 : bestRank));
        return rankByKey.keySet();
    }

    /**
     * Normalizes a header for a lookup in {@link #HEADERS}, removing a trailing unit as in {@code Max [°C]}.
     *
     * @param mayBeAlarmList false to disregard the headers of alarm lists, so that {@code Text (en)} means {@code Text}
     */
    static String headerKey(String header, boolean mayBeAlarmList) {
        String keyWithUnit = ListFile.normalize(simplifyHeader(header));
        return (mayBeAlarmList ? KNOWN_HEADERS : LIMIT_LIST_HEADERS).contains(keyWithUnit)
                ? keyWithUnit
                : ListFile.normalize(UNIT_SUFFIX.matcher(simplifyHeader(header)).replaceFirst(""));
    }

    /** Returns the unit at the end of a header, as in {@code Delay (s)} or {@code wait_minutes}, or an empty text. */
    static String unitOf(String header) {
        Matcher unit = UNIT_SUFFIX.matcher(simplifyHeader(header));
        String lastWord = header.replaceFirst("(?s).*(?:[\\s_/,.-]|(?<=\\p{Ll})(?=\\p{Lu}))", "");
        return unit.find()
                ? unit.group(1).strip()
                : TimeSpans.tryParse("1", lastWord).map(_ -> lastWord).orElse("");
    }

    /**
     * Reduces the columns to two levels per side. A "warning high" column becomes "high". The former "high" then
     * becomes "trip high", unless that exists already. The same applies to low.
     */
    static void reduceToTwoLevels(Map<String, Integer> indexes) {
        for (String side : List.of("low", "high")) {
            if (indexes.remove("warning " + side) instanceof Integer warningIndex
                    && indexes.put(side, warningIndex) instanceof Integer alarmIndex) {
                indexes.putIfAbsent("trip " + side, alarmIndex);
            }
        }
    }

    /** Inverts a map from meanings to space-separated words, so that a word can be looked up. */
    static <T> Map<String, T> indexByWord(Map<T, String> wordsByMeaning) {
        Map<String, T> meanings = new HashMap<>();
        wordsByMeaning.forEach(
                (meaning, words) -> Stream.of(words.split(" ")).forEach(word -> meanings.put(word, meaning)));
        return meanings;
    }

    /**
     * Converts a header to lower case, and Japanese full-width characters to ASCII. Keeps only the first part of a TIA
     * Portal header such as {@code Alarm text [en-US], Alarm text 1}.
     */
    private static String simplifyHeader(String header) {
        String text = Normalizer.normalize(header, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
        return text.contains("], ") ? text.substring(0, text.indexOf("], ") + 1) : text;
    }

    /**
     * Returns all header spellings that combine a kind with a side, separated by spaces. The two may come in either
     * order, and with a word for "limit". For example, "warn" and "low" give "warnlow", "lowwarn", "warnlowlimit" and
     * more. If {@code kinds} is empty or starts with a space, the side alone is included too.
     */
    private static String spellings(String kinds, String sides) {
        return Stream.of(kinds.split(" "))
                .flatMap(kind -> Stream.of(sides.split(" ")).flatMap(side -> Stream.of(kind + side, side + kind)))
                .distinct()
                // Each # in the template stands for the word.
                .map(word -> "# #limit limit# #grenze #grenzwert #alarmgrenze #値 ".replace("#", word))
                .collect(Collectors.joining());
    }
}
