package org.hito.modelling.approval;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.hito.council.item.MatterType;
import org.hito.council.item.MessageLineTemplates;
import org.hito.council.item.Question;
import org.hito.council.item.TitleTemplates;
import org.hito.modelling.comparison.FileChanges;
import org.hito.modelling.comparison.ReleaseComparison;
import org.hito.modelling.release.Bypasses;
import org.hito.modelling.release.ModelRelease;
import org.hito.platform.CurrentUser;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Builds the title and text on which the council votes to approve a model release (a version of the chamber's processes and
 * forms). Its standard lines are shown in each reader's language.
 */
@Component
class ReleaseVoteTextBuilder implements TitleTemplates {

    private static final String TITLE = "model-vote.item.title";
    private static final String PAPER = "model-vote.item.paper";
    private static final String REQUEST = "model-vote.item.request";
    private static final String PURPOSE = "model-vote.item.purpose";
    private static final String REASONS = "model-vote.item.reasons";
    private static final String SCOPE = "model-vote.item.scope";
    private static final String BYPASSES = "model-vote.item.bypasses";
    private static final String EFFECT = "model-vote.item.effect";

    private final ReleaseComparison comparison;
    private final CurrentUser currentUser;
    private final MessageSource messages;
    private final Bypasses bypasses;

    ReleaseVoteTextBuilder(
            ReleaseComparison comparison, CurrentUser currentUser, MessageSource messages, Bypasses bypasses) {
        this.comparison = comparison;
        this.currentUser = currentUser;
        this.messages = messages;
        this.bypasses = bypasses;
    }

    Question about(ModelRelease release, UUID council, @Nullable String reasons) {
        String number = String.valueOf(release.number());
        List<String> lines = new ArrayList<>(List.of(text(REQUEST, number)));
        if (!release.description().isBlank()) {
            lines.add(text(PURPOSE, release.description()));
        }
        if (reasons != null) {
            lines.add(text(REASONS, reasons));
        }
        List<FileChanges> changes = comparison.summary(release);
        lines.add(text(
                SCOPE,
                count(changes, ".bpmn"),
                count(changes, ".form"),
                count(changes, ".dmn"),
                count(changes, ".properties")));
        int paths = bypasses.of(release).size();
        if (paths > 0) {
            lines.add(text(BYPASSES, paths));
        }
        lines.add(text(EFFECT));
        return new Question(
                council,
                MatterType.MODEL_RELEASE,
                null,
                release.id(),
                1,
                text(TITLE, number),
                String.join("\n", lines),
                List.of(ReleaseVoteDocument.of(release, text(PAPER, number))),
                List.of(),
                currentUser.person());
    }

    @Override
    public List<String> prefixes(Locale language) {
        return List.of();
    }

    @Override
    public List<String> nameTemplates(Locale language) {
        return MessageLineTemplates.of(messages, language, TITLE, PAPER);
    }

    @Override
    public List<String> lines(Locale language) {
        return MessageLineTemplates.of(messages, language, REQUEST, PURPOSE, REASONS, SCOPE, BYPASSES, EFFECT);
    }

    private static int count(List<FileChanges> changes, String extension) {
        return changes.stream()
                .filter(it -> it.file().endsWith(extension))
                .mapToInt(it -> it.changes().size())
                .sum();
    }

    /** Always one line, so that typed text cannot pass for a line that Hito wrote. */
    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale()).replaceAll("\\s+", " ");
    }
}
