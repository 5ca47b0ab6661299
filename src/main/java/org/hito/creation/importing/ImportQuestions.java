package org.hito.creation.importing;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.item.MatterType;
import org.hito.council.item.MessageLineTemplates;
import org.hito.council.item.Question;
import org.hito.council.item.TitleTemplates;
import org.hito.council.round.matter.PutToVote;
import org.hito.creation.CreationAuditEvents;
import org.hito.initiative.Initiative;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Opens the council votes that confirm or annul the spreadsheets imported with an initiative's earlier decisions, and
 * writes the text of those votes.
 */
@Component
class ImportQuestions implements TitleTemplates {

    private static final String CONFIRM = "creation.past.item.title";
    private static final String ANNUL = "creation.past.annulment.title";
    private static final String LEAD = "creation.past.item.lead";
    private static final String REQUEST = "creation.past.item.request";
    private static final String ANNULMENT_REQUEST = "creation.past.annulment.request";

    private final ImportedWorkbooks workbooks;
    private final PutToVote putToVote;
    private final AuditLog auditLog;
    private final MessageSource texts;

    ImportQuestions(ImportedWorkbooks workbooks, PutToVote putToVote, AuditLog auditLog, MessageSource texts) {
        this.workbooks = workbooks;
        this.putToVote = putToVote;
        this.auditLog = auditLog;
        this.texts = texts;
    }

    /** The part of a question that lists the decisions of these imports. Empty if they brought none. */
    List<String> describe(List<ImportedWorkbook> all) {
        List<String> decisions = all.stream()
                .flatMap(it -> it.summary().lines())
                .map(it -> "• " + it)
                .toList();
        return decisions.isEmpty()
                ? List.of()
                : Stream.of(List.of(say(LEAD)), decisions, List.of(say(REQUEST)))
                        .flatMap(List::stream)
                        .toList();
    }

    /** Opens a vote on these imports alone. */
    void askToConfirm(Initiative initiative, List<ImportedWorkbook> all) {
        UUID item = ask(initiative, CONFIRM, describe(all), CreationAuditEvents.PAST_CONFIRMATION_ASKED);
        all.forEach(it -> workbooks.update(it, InitiativeImport.Confirmation.ASKED, item));
    }

    UUID askToAnnul(Initiative initiative, ImportedWorkbook past, String grounds) {
        return ask(
                initiative,
                ANNUL,
                Stream.concat(
                                Stream.of(say(ANNULMENT_REQUEST, grounds)),
                                past.summary().lines().map(it -> "• " + it))
                        .toList(),
                CreationAuditEvents.PAST_ANNULMENT_ASKED);
    }

    private UUID ask(Initiative initiative, String title, List<String> lines, String event) {
        UUID item = putToVote.execute(new Question(
                Objects.requireNonNull(initiative.body()),
                MatterType.IMPORTED_WORKBOOK,
                initiative.id(),
                null,
                1,
                say(title) + " " + initiative.name(),
                String.join("\n", lines),
                List.of(),
                List.of(),
                initiative.directing()));
        auditLog.record(
                AuditEntry.of(AuditStream.initiative(initiative.id()), event).with("item", item.toString()));
        return item;
    }

    @Override
    public List<String> prefixes(Locale language) {
        return Stream.of(CONFIRM, ANNUL)
                .map(it -> texts.getMessage(it, null, language) + " ")
                .toList();
    }

    @Override
    public List<String> lines(Locale language) {
        return MessageLineTemplates.of(texts, language, LEAD, REQUEST, ANNULMENT_REQUEST);
    }

    private String say(String key, Object... arguments) {
        return texts.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }
}
