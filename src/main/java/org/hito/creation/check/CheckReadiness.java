package org.hito.creation.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.hito.finance.contribution.Contributions;
import org.hito.form.SeatPlaceholders;
import org.hito.organisation.register.FormerNames;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.platform.text.NameNormaliser;
import org.hito.workflow.engine.Decisions;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.JsonNode;

/**
 * Checks, before an initiative submits its third milestone, that it is ready to operate: its commitments, institutions,
 * strategy, resources, kinds of member, organisation, governance and funding.
 */
@Component
class CheckReadiness {

    private final ParticipantRegister register;
    private final FormerNames formerNames;
    private final Contributions contributions;
    private final Decisions decisions;
    private final SeatPlaceholders placeholders;

    CheckReadiness(
            ParticipantRegister register,
            FormerNames formerNames,
            Contributions contributions,
            Decisions decisions,
            MessageSource messages) {
        this.register = register;
        this.formerNames = formerNames;
        this.contributions = contributions;
        this.decisions = decisions;
        this.placeholders = new SeatPlaceholders(messages);
    }

    CheckResult evaluate(UUID initiative, String definition, Map<String, JsonNode> stored) {
        Map<String, JsonNode> answers = new HashMap<>(stored);
        answers.replaceAll(placeholders::removedFrom);
        List<RegisteredParticipant> registered = register.of(initiative);
        PhaseReadiness readiness =
                new PhaseReadiness(registered, pledges(initiative), answers, outsiders(initiative, registered));
        return readiness.check(decisions.evaluate(definition, PhaseReadiness.DECISION, readiness.inputs()));
    }

    /** The answers would still list a pledge that was withdrawn, annulled or written off. */
    private List<PhaseReadiness.Pledge> pledges(UUID initiative) {
        return contributions.of(initiative).stream()
                .filter(it -> it.project() == null && it.pledged().signum() > 0)
                .map(it -> new PhaseReadiness.Pledge(it.pledged(), it.currency(), it.cash()))
                .toList();
    }

    private Predicate<String> outsiders(UUID initiative, List<RegisteredParticipant> registered) {
        Set<String> outside = registered.stream()
                .filter(it -> !it.takesPart())
                .map(it -> NameNormaliser.of(it.actor().name()))
                .collect(Collectors.toSet());
        Supplier<Map<String, String>> renamed = SingletonSupplier.of(() -> formerNames.currentNames(initiative));
        return typed -> !outside.isEmpty()
                && outside.contains(NameNormaliser.of(renamed.get().getOrDefault(NameNormaliser.of(typed), typed)));
    }
}
