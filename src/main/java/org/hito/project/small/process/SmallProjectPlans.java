package org.hito.project.small.process;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.hito.form.FieldError;
import org.hito.identity.People;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.project.assessment.CheckScope;
import org.hito.project.register.Deliverable;
import org.hito.project.register.Formulation;
import org.hito.project.register.Project;
import org.hito.project.register.PromisedContribution;
import org.hito.project.work.WorkOnProject;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/** Checks a small project's proposal, and turns it into the plan and pledges that a formulation would give. */
@Component
class SmallProjectPlans {

    private final WorkOnProject work;
    private final ParticipantRegister participants;
    private final People people;

    SmallProjectPlans(WorkOnProject work, ParticipantRegister participants, People people) {
        this.work = work;
        this.participants = participants;
        this.people = people;
    }

    List<FieldError> check(UUID initiative, ProposeSmallProjectForm form) {
        List<FieldError> errors = new ArrayList<>();
        List<Optional<ActorKind>> kinds = kinds(initiative, form);
        boolean restIsFree = form.rest().signum() > 0;
        for (int row = 0; row < kinds.size(); row++) {
            if (kinds.get(row).isEmpty()) {
                errors.add(new FieldError("payers[%d].kind".formatted(row), "required", Map.of("kind", "new-payer")));
            }
            if (form.payers().get(row).amount() == null) {
                if (!restIsFree) {
                    errors.add(
                            new FieldError("payers[%d].amount".formatted(row), "required", Map.of("kind", "no-rest")));
                }
                restIsFree = false;
            }
        }
        if (!form.concerns().isEmpty() && !StringUtils.hasText(form.scopeExplanation())) {
            errors.add(FieldError.of(CheckScope.EXPLANATION, "required"));
        }
        return errors;
    }

    /** The project's one deliverable carries its dates. */
    void apply(Project project, ProposeSmallProjectForm form) {
        List<Optional<ActorKind>> kinds = kinds(project.initiative(), form);
        List<PromisedContribution> pledges = IntStream.range(0, kinds.size())
                .mapToObj(row -> new PromisedContribution(
                        form.payers().get(row).contributor(),
                        kinds.get(row).orElseThrow(),
                        PromisedContribution.Form.CASH,
                        Objects.requireNonNullElse(form.payers().get(row).amount(), form.rest()),
                        project.name()))
                .toList();
        String owner = people.find(project.proposer()).orElseThrow().displayName();
        work.formulate(
                project.id(),
                new Formulation(
                        List.of(Deliverable.planned(project.name(), owner, form.startsOn(), form.endsOn())),
                        form.parts(project.budget().released()),
                        pledges,
                        List.of(),
                        List.of()),
                Map.of());
    }

    private List<Optional<ActorKind>> kinds(UUID initiative, ProposeSmallProjectForm form) {
        Map<String, ParticipantRegister.Part> known = participants.parts(
                initiative,
                form.payers().stream()
                        .map(ProposeSmallProjectForm.Payer::contributor)
                        .toList());
        return form.payers().stream()
                .map(it -> Optional.ofNullable(it.kind())
                        .or(() ->
                                Optional.ofNullable(known.get(it.contributor())).map(ParticipantRegister.Part::kind)))
                .toList();
    }
}
