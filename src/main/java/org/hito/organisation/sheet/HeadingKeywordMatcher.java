package org.hito.organisation.sheet;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.mapping.Vocabulary;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/** Recognises freely worded column headings, such as the survey question "NIT de su empresa", by their keywords. */
@Component
class HeadingKeywordMatcher {

    enum Topic {
        TAX_ID("actor.import.topic.tax-id"),
        CHECK_DIGIT("actor.import.topic.check-digit"),
        LEGAL_NAME("actor.import.topic.legal-name"),
        NAME("actor.import.topic.name"),
        FIRM("actor.import.topic.firm"),
        PERSON("actor.import.topic.person"),
        FULL_NAME("actor.import.topic.full-name"),
        MAIL("actor.import.topic.mail"),
        PHONE("actor.import.topic.phone"),
        POSITION("actor.import.topic.position"),
        CONSENT("actor.import.topic.consent"),
        ACTIVITY("actor.import.topic.activity"),
        MUNICIPALITY("actor.import.topic.municipality"),
        /** A place that is not where the organisation is based. */
        OTHER_PLACE("actor.import.topic.other-place"),
        /** Not a heading: an answer that gives a consent. */
        AGREED("actor.import.topic.agreed"),
        /** Not a heading: an answer that refuses it. */
        REFUSED("actor.import.topic.refused");

        private final String key;

        Topic(String key) {
            this.key = key;
        }
    }

    private final Map<Topic, List<String>> keywords = new EnumMap<>(Topic.class);

    HeadingKeywordMatcher(MessageSource texts) {
        for (Topic topic : Topic.values()) {
            keywords.put(
                    topic,
                    Vocabulary.words(texts, topic.key).stream()
                            .map(HeadingKeywordMatcher::spaced)
                            .toList());
        }
    }

    boolean mentions(String text, Topic topic) {
        return Objects.requireNonNull(keywords.get(topic)).stream().anyMatch(spaced(text)::contains);
    }

    /** Microsoft Forms numbers a repeated question, as in "Correo electrónico2". */
    private static String spaced(String text) {
        return " " + NameNormaliser.of(text).replaceAll("(?<=\\p{L})(?=[0-9])", " ") + " ";
    }
}
