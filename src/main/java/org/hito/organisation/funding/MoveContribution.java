package org.hito.organisation.funding;

import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.form.FieldError;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.SentForm;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Records what came in of a contribution and what was spent of it, each by its form. Nothing is spent that has not come in, also
 * where two ask at once.
 */
@Component
public class MoveContribution {

    private final StartForms forms;
    private final TeamAccess access;
    private final ContributionList list;
    private final Contributions contributions;
    private final ContributionTable table;
    private final ProjectsFunded projects;
    private final MoneyRefusals refusals;
    private final ContributionTrail trail;
    private final CurrentActor currentActor;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final JsonMapper json;

    MoveContribution(
            StartForms forms,
            TeamAccess access,
            ContributionList list,
            Contributions contributions,
            ContributionTable table,
            ProjectsFunded projects,
            MoneyRefusals refusals,
            ContributionTrail trail,
            CurrentActor currentActor,
            CommunityCalendar calendar,
            Clock clock,
            JsonMapper json) {
        this.forms = forms;
        this.access = access;
        this.list = list;
        this.contributions = contributions;
        this.table = table;
        this.projects = projects;
        this.refusals = refusals;
        this.trail = trail;
        this.currentActor = currentActor;
        this.calendar = calendar;
        this.clock = clock;
        this.json = json;
    }

    /** What the form begins with: today, and all that is still to come or to be spent. */
    FormPrefill prefill(Movement.Kind kind, @Nullable UUID about) {
        Contribution contribution = recorded(about);
        var amount = kind == Movement.Kind.RECEIVED ? contribution.outstanding() : projects.free(contribution);
        ObjectNode data = json.createObjectNode().put("day", calendar.today().toString());
        if (amount.signum() > 0) {
            data.put("amount", amount);
        }
        return new FormPrefill(data, Map.of(), contribution.currency());
    }

    /** @param team leave of the team to record anything in the initiative */
    public Permission permission(Movement.Kind kind, Contribution of, Permission team) {
        Permission standing = of.standing(team);
        Permission permission = standing.isGranted() ? projects.moves(of.project()) : standing;
        if (kind == Movement.Kind.RECEIVED) {
            return permission.unless(!of.cash() && of.outstanding().signum() == 0, () -> BeyondContribution.promised(of));
        }
        Permission left = permission.unless(of.left().signum() == 0, () -> BeyondContribution.received(of));
        return left.isGranted() ? projects.spends(of) : left;
    }

    Permission permission(Movement.Kind kind, @Nullable UUID about) {
        Contribution seen = recorded(about);
        return permission(kind, seen, access.permission(seen.initiative()));
    }

    /** The form for somebody who is about to fill it in. */
    public TaskForms.Handed offered(Movement.Kind kind, UUID contribution) {
        return forms.offered(form(kind), contribution);
    }

    /** The form that was handed out to the acting person. */
    public TaskForms.Handed handed(Movement.Kind kind, UUID contribution) {
        return forms.handed(form(kind), contribution);
    }

    /** What a client sent, which may hold the data of the form and nothing else. */
    public Contribution submitted(Movement.Kind kind, UUID id, SentForm sent) {
        recorded(id);
        return submitted(kind, id, forms.data(form(kind), sent));
    }

    public Contribution submitted(Movement.Kind kind, UUID id, ObjectNode sent) {
        return refusals.telling(() -> moved(kind, id, sent), sent, () -> trail.refused(contributions.get(id), kind));
    }

    private Contribution moved(Movement.Kind kind, UUID id, ObjectNode sent) {
        Contribution seen = recorded(id);
        TaskForms.Handed handed = handed(kind, id);
        StartForms.Filled<MovementForm> filled = forms.accept(
                handed, sent, seen.initiative(), MovementForm.class, answers -> wrong(kind, seen, answers));
        MovementForm form = filled.form();
        projects.lock(seen.project());
        Contribution contribution = table.locked(id).orElseThrow();
        permission(kind, contribution, access.permission(seen.initiative())).require();
        Movement movement = movement(kind, id, form);
        if (kind == Movement.Kind.SPENT) {
            spend(contribution, movement);
        } else {
            receive(contribution, movement);
        }
        return contributions.move(contribution, movement, filled.evidence());
    }

    /** Nothing comes before it was promised, nor is spent before the first money of its project. */
    private LocalDate first(Movement.Kind kind, Contribution contribution) {
        LocalDate promised = calendar.dayOf(contribution.promisedAt());
        return kind == Movement.Kind.RECEIVED
                ? promised
                : projects.fundedSince(contribution).filter(promised::isBefore).orElse(promised);
    }

    /** Of money more may come than was promised; a thing of known quantity and worth was promised whole. */
    private static void receive(Contribution contribution, Movement receipt) {
        if (!contribution.cash() && receipt.amount().compareTo(contribution.outstanding()) > 0) {
            throw BeyondContribution.promised(contribution);
        }
    }

    private void spend(Contribution contribution, Movement expense) {
        if (expense.amount().compareTo(contribution.left()) > 0) {
            throw BeyondContribution.received(contribution);
        }
        projects.spend(contribution, expense);
    }

    private Movement movement(Movement.Kind kind, UUID contribution, MovementForm form) {
        return new Movement(
                UUID.randomUUID(),
                contribution,
                kind,
                form.day(),
                form.amount(),
                form.concept().strip(),
                form.payee() == null ? null : form.payee().strip(),
                Objects.requireNonNullElse(form.evidence(), List.of()),
                form(kind),
                currentActor.person(),
                clock.instant());
    }

    private List<FieldError> wrong(Movement.Kind kind, Contribution contribution, Answers answers) {
        List<FieldError> errors = new ArrayList<>(answers.notAhead("day", calendar));
        errors.addAll(answers.notBefore("day", first(kind, contribution)));
        if (kind == Movement.Kind.SPENT) {
            answers.text("payee")
                    .filter(it -> projects.isFirm(contribution, it))
                    .ifPresent(it -> errors.add(FieldError.byRule("payee", "no-money-to-firms")));
        }
        return errors;
    }

    /** Whoever may not record it is told so before anything that was sent is looked at. */
    private Contribution recorded(@Nullable UUID id) {
        if (id == null) {
            throw new NotFound(ContributionList.NOT_FOUND);
        }
        Contribution contribution = list.seen(id);
        contribution.standing(access.permission(contribution.initiative())).require();
        return contribution;
    }

    static String form(Movement.Kind kind) {
        return switch (kind) {
            case RECEIVED -> "record-receipt";
            case SPENT -> "spend-contribution";
        };
    }
}
