package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.hito.finance.ledger.Movement;
import org.hito.form.FieldError;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormInput;
import org.hito.workflow.task.FormPrefill;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What receipts and expenses have in common: the prefill, the validation of the date, and the log of rejected amounts. */
@Component
class MoveContribution {

    private final Contributions contributions;
    private final ProjectsFunded projects;
    private final MoneyRefusals refusals;
    private final ContributionTrail trail;
    private final CurrentActor currentActor;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final JsonMapper json;

    MoveContribution(
            Contributions contributions,
            ProjectsFunded projects,
            MoneyRefusals refusals,
            ContributionTrail trail,
            CurrentActor currentActor,
            CommunityCalendar calendar,
            Clock clock,
            JsonMapper json) {
        this.contributions = contributions;
        this.projects = projects;
        this.refusals = refusals;
        this.trail = trail;
        this.currentActor = currentActor;
        this.calendar = calendar;
        this.clock = clock;
        this.json = json;
    }

    /** Proposes today and this amount. */
    FormPrefill prefill(Contribution contribution, BigDecimal amount) {
        ObjectNode data = json.createObjectNode().put("day", calendar.today().toString());
        if (amount.signum() > 0) {
            data.put("amount", amount);
        }
        return new FormPrefill(data, Map.of(), contribution.currency());
    }

    /** @param limit throws if the movement exceeds what may be received or spent */
    Contribution record(Movement.Kind kind, Contribution contribution, FormInput input, Consumer<Movement> limit) {
        return refusals.telling(
                () -> {
                    MovementForm form =
                            input.validate(MovementForm.class, answers -> wrong(kind, contribution, answers));
                    Movement movement = movement(kind, contribution.id(), form);
                    limit.accept(movement);
                    return contributions.move(contribution, movement, input.evidence());
                },
                input.raw(),
                () -> trail.refused(contribution, kind));
    }

    /** Nothing comes before it was promised, nor is spent before the first money of its project. */
    private LocalDate first(Movement.Kind kind, Contribution contribution) {
        LocalDate promised = calendar.dayOf(contribution.promisedAt());
        return kind == Movement.Kind.RECEIVED
                ? promised
                : projects.fundedSince(contribution).filter(promised::isBefore).orElse(promised);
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
                form.contractNumber(),
                form.invoiceNumber(),
                form.budgetLine(),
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

    static String form(Movement.Kind kind) {
        return switch (kind) {
            case RECEIVED -> "record-receipt";
            case SPENT -> "spend-contribution";
        };
    }
}
