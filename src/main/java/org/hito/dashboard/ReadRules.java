package org.hito.dashboard;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.hito.audit.HistoryEntry;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/** The read rule of each audit event, from {@code audit/read-rules.properties}. It repeats the rule of the event's record. */
final class ReadRules {

    enum Rule {
        /** Everybody who may read the history. The council sees no drafts. */
        READERS,
        /** Like READERS, but other people's ballots are hidden while the vote is open, and from recused members. */
        BALLOT,
        /** Like READERS, but hidden from members who are recused from the item. */
        UNLESS_RECUSED,
        /** Like TEAM if the firm has to pay for the delivery, and like READERS otherwise. */
        DELIVERY,
        /** The rule of the process in which the form was submitted. */
        FORM,
        /** The initiative's team and auditors. */
        TEAM,
        /** Auditors only. */
        AUDITORS
    }

    /** The only key in the data of an entry whose content the reader may not see. */
    static final String WITHHELD = "withheld";

    private static final Map<String, Rule> RULES = load();

    private ReadRules() {}

    /** Never {@link Rule#FORM}. An unknown event or process gets the strictest rule. */
    static Rule of(HistoryEntry entry) {
        Rule rule = RULES.getOrDefault(entry.event(), Rule.AUDITORS);
        Map<String, @Nullable Object> data = entry.data();
        if (rule != Rule.FORM) {
            return rule;
        }
        return data == null ? Rule.AUDITORS : RULES.getOrDefault("process." + data.get("process"), Rule.AUDITORS);
    }

    static boolean has(String key) {
        return RULES.containsKey(key);
    }

    /** The entry without its content. It keeps its place, time, actor, event and hash. */
    static HistoryEntry withheld(HistoryEntry entry) {
        return new HistoryEntry(
                entry.stream(),
                entry.seq(),
                entry.at(),
                entry.actorKind(),
                entry.actor(),
                entry.event(),
                entry.reference(),
                Map.of(),
                Map.of(WITHHELD, true),
                entry.hash());
    }

    private static Map<String, Rule> load() {
        try {
            Properties rules =
                    PropertiesLoaderUtils.loadProperties(new ClassPathResource("audit/read-rules.properties"));
            return rules.stringPropertyNames().stream()
                    .collect(Collectors.toUnmodifiableMap(it -> it, it -> Rule.valueOf(rules.getProperty(it))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
