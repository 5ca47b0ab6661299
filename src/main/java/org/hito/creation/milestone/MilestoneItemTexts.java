package org.hito.creation.milestone;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.hito.council.item.MessageLineTemplates;
import org.hito.council.item.TitleTemplates;
import org.hito.creation.phase.Reopening;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Writes the title and the summary, about ten lines, that council members read first about a submitted milestone. Both are
 * fixed when the vote opens, in the submitter's language.
 */
@Component
class MilestoneItemTexts implements TitleTemplates {

    private static final int POINTS = 4;
    private static final String TITLE = "creation.item.title";

    private final MessageSource messages;

    MilestoneItemTexts(MessageSource messages) {
        this.messages = messages;
    }

    String title(Initiative initiative, Phase phase) {
        return title(TITLE, phase, initiative.name(), LocaleContextHolder.getLocale());
    }

    @Override
    public List<String> lines(Locale language) {
        return MessageLineTemplates.of(
                messages,
                language,
                "creation.item.risks",
                "creation.item.checks-met",
                "creation.item.checks-not-met",
                "creation.item.unjustified",
                "creation.item.remarks",
                "creation.item.request",
                "creation.item.opinions",
                "creation.item.reopened",
                "creation.item.answer",
                "migration.waiver-line");
    }

    @Override
    public List<String> prefixes(Locale language) {
        return prefixes(TITLE, language);
    }

    @Override
    public List<String> earlierPrefixes(Locale language) {
        return prefixes(TITLE + ".earlier", language);
    }

    private List<String> prefixes(String key, Locale language) {
        return Stream.of(Phase.values())
                .map(phase -> title(key, phase, "", language))
                .toList();
    }

    @Override
    public List<String> nameTemplates(Locale language) {
        return Stream.of(Phase.values())
                .map(phase -> documentName(phase, "{0}", language))
                .toList();
    }

    private String title(String key, Phase phase, String name, Locale language) {
        String milestone = messages.getMessage("creation.milestone." + phase, null, language);
        return messages.getMessage(key, new Object[] {phase.number(), milestone, name}, language);
    }

    String documentName(Phase phase, int round) {
        return documentName(phase, round, LocaleContextHolder.getLocale());
    }

    private String documentName(Phase phase, Object round, Locale language) {
        String name = messages.getMessage("Phase." + phase, null, language);
        return messages.getMessage("creation.item.paper", new Object[] {name, round}, language);
    }

    /** Explains why an approved milestone is before the council again, with the director's answer if there is one. */
    String reopened(Reopening reopening) {
        String why =
                text("creation.item.reopened", reopening.text(), reopening.due().toString());
        return reopening.answer() == null ? why : why + "\n" + text("creation.item.answer", reopening.answer());
    }

    String of(JsonNode dossier) {
        JsonNode submitted = entry(dossier, "submit-milestone");
        List<String> lines = new ArrayList<>();
        lines.add(submitted.path("summary").asString(""));
        submitted
                .path("keyPoints")
                .valueStream()
                .limit(POINTS)
                .map(it -> "• " + it.path("point").asString(""))
                .forEach(lines::add);
        int risks = submitted.path("risks").size();
        if (risks > 0) {
            lines.add(text("creation.item.risks", risks));
        }
        lines.add(checks(dossier.path("checks")));
        int remarks = dossier.path("remarks").size();
        if (remarks > 0) {
            lines.add(text("creation.item.remarks", remarks));
        }
        for (JsonNode heard : dossier.path("opinions")) {
            long given = heard.path("advisers")
                    .valueStream()
                    .filter(it -> it.has("opinion"))
                    .count();
            lines.add(
                    text("creation.item.opinions", given, heard.path("advisers").size()));
        }
        for (JsonNode waiver : dossier.path("waivers")) {
            lines.add(text(
                    "migration.waiver-line",
                    waiver.path("step").asString(""),
                    waiver.path("grounds").asString("")));
        }
        lines.add(text("creation.item.request", submitted.path("request").asString("")));
        lines.removeIf(String::isBlank);
        return String.join("\n", lines);
    }

    private String checks(JsonNode checks) {
        if (checks.isEmpty()) {
            return "";
        }
        int unjustified = checks.valueStream()
                .mapToInt(it -> it.path("unjustified").size())
                .sum();
        if (unjustified > 0) {
            return text("creation.item.unjustified", unjustified);
        }
        long failed = checks.valueStream()
                .filter(it -> !it.path("met").asBoolean(true))
                .count();
        return failed == 0 ? text("creation.item.checks-met") : text("creation.item.checks-not-met", failed);
    }

    static JsonNode entry(JsonNode dossier, String form) {
        return dossier.path("entries")
                .valueStream()
                .filter(it -> it.path("form").asString("").equals(form))
                .map(it -> it.path("data"))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private String text(String key, Object... args) {
        Locale locale = LocaleContextHolder.getLocale();
        return messages.getMessage(key, args, locale);
    }
}
