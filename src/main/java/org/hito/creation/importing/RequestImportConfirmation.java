package org.hito.creation.importing;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.council.body.Bodies;
import org.hito.council.item.MatterType;
import org.hito.council.item.MessageLineTemplates;
import org.hito.council.item.Question;
import org.hito.council.item.TitleTemplates;
import org.hito.council.round.matter.PutToVote;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeBodyRecords;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Asks the council to confirm the phase of an imported initiative, and the earlier decisions listed in its imported
 * spreadsheets. The director asks again after a rejection, or if there was no council before.
 */
@CommandRoute(
        name = "ask-to-confirm-arrival",
        summary = "Ask the council again to confirm an initiative that was brought in",
        page = "/initiatives/{id}/arrival/ask",
        operation = "arrival_ask",
        notice = "creation.arrival.asked")
public class RequestImportConfirmation
        implements ButtonCommand<InitiativeImportContext, InitiativeImport>, TitleTemplates {

    private final InitiativeImportTable importTable;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final Bodies bodies;
    private final PutToVote putToVote;
    private final AuditLog auditLog;
    private final DateFormatter dateFormatter;
    private final MessageSource texts;
    private final ImportedWorkbooks workbooks;
    private final ImportQuestions questions;

    RequestImportConfirmation(
            InitiativeImportTable importTable,
            Initiatives initiatives,
            InitiativeAccess access,
            Bodies bodies,
            PutToVote putToVote,
            AuditLog auditLog,
            DateFormatter dateFormatter,
            MessageSource texts,
            ImportedWorkbooks workbooks,
            ImportQuestions questions) {
        this.importTable = importTable;
        this.initiatives = initiatives;
        this.access = access;
        this.bodies = bodies;
        this.putToVote = putToVote;
        this.auditLog = auditLog;
        this.dateFormatter = dateFormatter;
        this.texts = texts;
        this.workbooks = workbooks;
        this.questions = questions;
    }

    @Override
    public Permission permission(InitiativeImportContext subject) {
        Initiative initiative = subject.initiative();
        InitiativeImport initiativeImport = subject.arrival();
        return access.permission(initiative, TeamRole.DIRECTOR)
                .and(initiative.status().workPermission())
                .unless(
                        !initiativeImport.confirmation().canBeAsked()
                                && unasked(initiative.id()).isEmpty(),
                        () -> StateConflict.harmless("problem.arrival-asked"))
                .unless(council(initiative) == null, () -> new StateConflict("problem.arrival-no-council"));
    }

    @Override
    public InitiativeImport execute(InitiativeImportContext subject) {
        UUID id = subject.initiative().id();
        InitiativeImportContext locked = initiatives.change(id, it -> {
            // Checked again under the lock, so that two requests cannot both open a vote.
            InitiativeImportContext current =
                    new InitiativeImportContext(it, importTable.of(id).orElse(null));
            permission(current).require();
            it.decidedBy(Objects.requireNonNull(council(it)));
            return current;
        });
        if (locked.arrival().confirmation().canBeAsked()) {
            putToVote(locked.initiative(), locked.arrival());
        } else {
            questions.askToConfirm(locked.initiative(), unasked(id));
        }
        return importTable.of(id).orElseThrow();
    }

    private List<ImportedWorkbook> unasked(UUID initiative) {
        return workbooks.of(initiative).stream()
                .filter(it -> it.isPending() && it.confirmation().canBeAsked())
                .toList();
    }

    /**
     * Asks the council to confirm an imported workbook. It is included in the matter about the initiative's import if that
     * has not been submitted yet.
     *
     * @param decisions a line for each earlier decision in it
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public void imported(UUID id, UUID batch, List<String> decisions) {
        ImportedWorkbook past = workbooks.add(batch, id, String.join("\n", decisions));
        Initiative initiative = initiatives.get(id);
        InitiativeImport initiativeImport = importTable.of(id).orElseThrow();
        if (initiativeImport.confirmation() != InitiativeImport.Confirmation.OPEN) {
            questions.askToConfirm(initiative, List.of(past));
        } else if (initiative.body() != null) {
            putToVote(initiative, initiativeImport);
        }
    }

    /** Submits the confirmation automatically, unless the director has already done so. */
    @Transactional
    void askAutomatically(UUID id) {
        boolean asks = initiatives.change(id, it -> {
            UUID council = council(it);
            boolean waits = council != null
                    && it.status().workPermission().isGranted()
                    && importTable.of(id).orElseThrow().confirmation() == InitiativeImport.Confirmation.OPEN;
            if (waits) {
                it.decidedBy(Objects.requireNonNull(council));
            }
            return waits;
        });
        if (asks) {
            ask(id);
        }
    }

    /** Returns the council that confirms the import, or null if there is none yet. */
    public @Nullable UUID council(Initiative initiative) {
        return initiative.body() == null ? bodies.communityCouncil().orElse(null) : initiative.body();
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void ask(UUID id) {
        putToVote(initiatives.get(id), importTable.of(id).orElseThrow());
    }

    private void putToVote(Initiative initiative, InitiativeImport initiativeImport) {
        UUID id = initiative.id();
        List<ImportedWorkbook> included = workbooks.of(id).stream()
                .filter(it -> it.confirmation().canBeAsked()
                        || (it.confirmation() == InitiativeImport.Confirmation.ASKED
                                && Objects.equals(it.item(), initiativeImport.item())))
                .toList();
        UUID item = putToVote.execute(new Question(
                Objects.requireNonNull(initiative.body()),
                MatterType.IMPORT,
                id,
                null,
                id,
                1,
                beginning(LocaleContextHolder.getLocale()) + initiative.name(),
                text(initiativeImport, included),
                List.of(),
                List.of(),
                initiative.directing(),
                initiativeImport.item(),
                null,
                false,
                false));
        importTable.confirmationRequested(id, item);
        included.forEach(it -> workbooks.update(it, InitiativeImport.Confirmation.ASKED, item));
        AuditEntry requestEntry = AuditEntry.of(
                        AuditStream.initiative(id), SharedAuditEvents.INITIATIVE_CONFIRMATION_ASKED)
                .with("item", item.toString());
        auditLog.record(InitiativeBodyRecords.withBodies(requestEntry, initiative));
    }

    private String text(InitiativeImport initiativeImport, List<ImportedWorkbook> included) {
        List<String> lines = new ArrayList<>();
        lines.add(say(
                "creation.arrival.item.stands",
                initiativeImport.phase() == null ? say("status.OPERATING") : say("Phase." + initiativeImport.phase())));
        initiativeImport
                .passed()
                .forEach(it -> lines.add(say(
                        it.undocumented() ? "creation.arrival.item.undocumented" : "creation.arrival.item.passed",
                        it.phase().number(),
                        say("creation.milestone." + it.phase()),
                        dateFormatter.day(it.day()),
                        it.decidedBy())));
        lines.add(say("creation.arrival.item.where"));
        lines.add(say("creation.arrival.item.request"));
        lines.addAll(questions.describe(included));
        return String.join("\n", lines);
    }

    @Override
    public List<String> lines(Locale language) {
        return MessageLineTemplates.of(
                texts,
                language,
                "creation.arrival.item.stands",
                "creation.arrival.item.undocumented",
                "creation.arrival.item.passed",
                "creation.arrival.item.where",
                "creation.arrival.item.request");
    }

    @Override
    public List<String> prefixes(Locale language) {
        return List.of(beginning(language));
    }

    private String beginning(Locale language) {
        return texts.getMessage("creation.arrival.item.title", null, language) + " ";
    }

    private String say(String key, Object... args) {
        return texts.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
