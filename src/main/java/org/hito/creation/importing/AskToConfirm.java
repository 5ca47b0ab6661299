package org.hito.creation.importing;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditEntry;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.council.item.MessageLineTemplates;
import org.hito.council.item.TitleTemplates;
import org.hito.council.item.ItemKind;
import org.hito.council.item.Question;
import org.hito.council.round.PutToVote;
import org.hito.creation.registration.AroundInitiative;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeBodies;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.platform.web.Moments;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Asks the council to confirm the phase of an imported initiative, and the earlier decisions in its workbooks. The director
 * asks again after a rejection, or if there was no council before.
 */
@CommandRoute(
        name = "ask-to-confirm-arrival",
        summary = "Ask the council again to confirm an initiative that was brought in",
        page = "/initiatives/{id}/arrival/ask",
        operation = "arrival_ask",
        notice = "creation.arrival.asked")
public class AskToConfirm implements ButtonCommand<ArrivalSubject, Arrival>, TitleTemplates {

    private final ArrivalRegister arrivals;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final AroundInitiative around;
    private final PutToVote council;
    private final AuditLog auditLog;
    private final Moments moments;
    private final MessageSource texts;
    private final PastImports imports;
    private final ImportQuestions questions;

    AskToConfirm(
            ArrivalRegister arrivals,
            Initiatives initiatives,
            InitiativeAccess access,
            AroundInitiative around,
            PutToVote council,
            AuditLog auditLog,
            Moments moments,
            MessageSource texts,
            PastImports imports,
            ImportQuestions questions) {
        this.arrivals = arrivals;
        this.initiatives = initiatives;
        this.access = access;
        this.around = around;
        this.council = council;
        this.auditLog = auditLog;
        this.moments = moments;
        this.texts = texts;
        this.imports = imports;
        this.questions = questions;
    }

    @Override
    public Permission permission(ArrivalSubject subject) {
        Initiative initiative = subject.initiative();
        Arrival arrival = subject.arrival();
        return access.permission(initiative, TeamRole.DIRECTOR)
                .and(initiative.status().work())
                .unless(
                        !arrival.confirmation().canBeAsked()
                                && unasked(initiative.id()).isEmpty(),
                        () -> StateMoved.slip("problem.arrival-asked"))
                .unless(council(initiative) == null, () -> new StateMoved("problem.arrival-no-council"));
    }

    @Override
    public Arrival execute(ArrivalSubject subject) {
        UUID id = subject.initiative().id();
        ArrivalSubject locked = initiatives.change(id, it -> {
            // Checked again under the lock, so that two requests cannot both open a vote.
            ArrivalSubject current = new ArrivalSubject(it, arrivals.of(id).orElse(null));
            permission(current).require();
            it.decidedBy(Objects.requireNonNull(council(it)));
            return current;
        });
        if (locked.arrival().confirmation().canBeAsked()) {
            putToVote(locked.initiative(), locked.arrival());
        } else {
            questions.askToConfirm(locked.initiative(), unasked(id));
        }
        return arrivals.of(id).orElseThrow();
    }

    private List<PastImport> unasked(UUID initiative) {
        return imports.of(initiative).stream()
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
        PastImport past = imports.add(batch, id, String.join("\n", decisions));
        Initiative initiative = initiatives.get(id);
        Arrival arrival = arrivals.of(id).orElseThrow();
        if (arrival.confirmation() != Arrival.Confirmation.OPEN) {
            questions.askToConfirm(initiative, List.of(past));
        } else if (initiative.body() != null) {
            putToVote(initiative, arrival);
        }
    }

    /** Submits the confirmation automatically, unless the director has already done so. */
    @Transactional
    void late(UUID id) {
        boolean asks = initiatives.change(id, it -> {
            UUID council = council(it);
            boolean waits = council != null
                    && it.status().work().isGranted()
                    && arrivals.of(id).orElseThrow().confirmation() == Arrival.Confirmation.OPEN;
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
        return initiative.body() == null ? around.council() : initiative.body();
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void ask(UUID id) {
        putToVote(initiatives.get(id), arrivals.of(id).orElseThrow());
    }

    private void putToVote(Initiative initiative, Arrival arrival) {
        UUID id = initiative.id();
        List<PastImport> included = imports.of(id).stream()
                .filter(it -> it.confirmation().canBeAsked()
                        || (it.confirmation() == Arrival.Confirmation.ASKED
                                && Objects.equals(it.item(), arrival.item())))
                .toList();
        UUID item = council.execute(new Question(
                Objects.requireNonNull(initiative.body()),
                ItemKind.STRATEGIC,
                id,
                null,
                null,
                1,
                beginning(LocaleContextHolder.getLocale()) + initiative.name(),
                text(arrival, included),
                List.of(),
                List.of(),
                initiative.directing(),
                arrival.item()));
        arrivals.asked(id, item);
        included.forEach(it -> imports.update(it, Arrival.Confirmation.ASKED, item));
        AuditEntry asked = AuditEntry.of(AuditStream.initiative(id), "initiative.confirmation-asked")
                .with("item", item.toString());
        auditLog.record(InitiativeBodies.told(asked, initiative));
    }

    private String text(Arrival arrival, List<PastImport> included) {
        List<String> lines = new ArrayList<>();
        lines.add(say(
                "creation.arrival.item.stands",
                arrival.phase() == null ? say("status.OPERATING") : say("Phase." + arrival.phase())));
        arrival.passed()
                .forEach(it -> lines.add(say(
                        "creation.arrival.item.passed",
                        it.phase().number(),
                        say("creation.milestone." + it.phase()),
                        moments.day(it.day()),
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
                "creation.arrival.item.passed",
                "creation.arrival.item.where",
                "creation.arrival.item.request");
    }

    @Override
    public List<String> beginnings(Locale language) {
        return List.of(beginning(language));
    }

    private String beginning(Locale language) {
        return texts.getMessage("creation.arrival.item.title", null, language) + " ";
    }

    private String say(String key, Object... args) {
        return texts.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
