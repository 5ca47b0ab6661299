package org.hito.publication.version;

import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.initiative.Initiative;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.query.VisibleYears;
import org.hito.platform.text.Excerpts;
import org.hito.workflow.prefill.AnswersInForce;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Prefills the first version of a public page with texts that the initiative entered earlier. */
@Component
class PublicPagePrefill {

    /** The longest text of the page. A longer one must be rewritten for it. */
    private static final int READABLE = 2000;

    private final AnswersInForce inForce;
    private final VisibleYears years;
    private final MessageSource texts;
    private final JsonMapper json;

    PublicPagePrefill(AnswersInForce inForce, VisibleYears years, MessageSource texts, JsonMapper json) {
        this.inForce = inForce;
        this.years = years;
        this.texts = texts;
        this.json = json;
    }

    ObjectNode of(Initiative initiative) {
        UUID id = initiative.id();
        ObjectNode known = json.createObjectNode();
        earlierAnswer(id, "write-narrative", "tagline").ifPresent(it -> known.put("tagline", it));
        earlierAnswer(id, "register-initiative", "opportunity")
                .ifPresent(it -> known.put("about", Excerpts.wholeWordsWithin(it, READABLE)));
        earlierAnswer(id, "write-narrative", "narrative")
                .map(it -> (known.path("about").asString("") + "\n\n" + it).strip())
                .filter(it -> it.length() <= READABLE)
                .ifPresent(it -> known.put("about", it));
        years.of(id).stream()
                .map(OperatingYear::goal)
                .filter(Objects::nonNull)
                .findFirst()
                .filter(it -> it.length() <= READABLE)
                .ifPresent(it -> known.put("next", it));
        known.put(
                "join",
                texts.getMessage(
                        "publication.join.first",
                        new Object[] {initiative.territory()},
                        LocaleContextHolder.getLocale()));
        return known;
    }

    private Optional<String> earlierAnswer(UUID initiative, String form, String field) {
        return inForce.of(initiative, form)
                .map(it -> it.path(field).asString("").strip())
                .filter(it -> !it.isEmpty());
    }
}
