package org.hito.project.register;

import java.util.Optional;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.community.CommunitySettings;
import org.springframework.stereotype.Component;

/**
 * Reads the community's settings for separation of duties: whether a project's author is barred from deciding its gates, and
 * who decides instead.
 */
@Component
public class SeparationOfDuties {

    /** Why the named person cannot decide. */
    public enum DeciderProblem {
        UNKNOWN("nobody has this username"),
        DISABLED("this account is closed"),
        ROLE("administrators and auditors decide nothing"),
        OFF("gates are not by two; set hito.projects.gates-by-two=true, or change it on the page of the community");

        private final String messageKey;

        DeciderProblem(String messageKey) {
            this.messageKey = messageKey;
        }

        /** The explanation for the application log. */
        public String words() {
            return messageKey;
        }
    }

    private final CommunitySettings settings;
    private final SeparationOfDutiesSetting separationOfDutiesSetting;
    private final GateDeciderSetting decider;
    private final People people;

    SeparationOfDuties(
            CommunitySettings settings,
            SeparationOfDutiesSetting separationOfDutiesSetting,
            GateDeciderSetting decider,
            People people) {
        this.settings = settings;
        this.separationOfDutiesSetting = separationOfDutiesSetting;
        this.decider = decider;
        this.people = people;
    }

    boolean isEnabled() {
        return settings.value(separationOfDutiesSetting).equals(SeparationOfDutiesSetting.ON);
    }

    /** Returns the configured username, or an empty string if there is none. */
    public String name() {
        String named = settings.value(decider);
        return named.equals(GateDeciderSetting.NOBODY) ? "" : named;
    }

    /** The person who is named, if that person can decide. */
    Optional<PersonView> named() {
        return isEnabled() && deciderProblem().isEmpty() ? people.findByUsername(name()) : Optional.empty();
    }

    /** Returns the problem with the configured username, if any. The chair then decides, as if no one were named. */
    public Optional<DeciderProblem> deciderProblem() {
        String name = name();
        if (name.isEmpty()) {
            return Optional.empty();
        }
        return isEnabled()
                ? people.findByUsername(name)
                        .map(SeparationOfDuties::problemWith)
                        .orElse(Optional.of(DeciderProblem.UNKNOWN))
                : Optional.of(DeciderProblem.OFF);
    }

    private static Optional<DeciderProblem> problemWith(PersonView person) {
        if (!person.enabled()) {
            return Optional.of(DeciderProblem.DISABLED);
        }
        return person.oversees() ? Optional.of(DeciderProblem.ROLE) : Optional.empty();
    }
}
