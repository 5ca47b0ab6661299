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
public class GatesByTwo {

    /** Why the named person cannot decide. */
    public enum Trouble {
        UNKNOWN("nobody has this username"),
        DISABLED("this account is closed"),
        ROLE("administrators and auditors decide nothing"),
        OFF("gates are not by two; set hito.projects.gates-by-two=true, or change it on the page of the community");

        private final String words;

        Trouble(String words) {
            this.words = words;
        }

        /** The explanation for the application log. */
        public String words() {
            return words;
        }
    }

    private final CommunitySettings settings;
    private final GatesByTwoSetting byTwo;
    private final GateDeciderSetting decider;
    private final People people;

    GatesByTwo(CommunitySettings settings, GatesByTwoSetting byTwo, GateDeciderSetting decider, People people) {
        this.settings = settings;
        this.byTwo = byTwo;
        this.decider = decider;
        this.people = people;
    }

    boolean on() {
        return settings.value(byTwo).equals(GatesByTwoSetting.ON);
    }

    /** Returns the configured username, or an empty string if there is none. */
    public String name() {
        String named = settings.value(decider);
        return named.equals(GateDeciderSetting.NOBODY) ? "" : named;
    }

    /** The person who is named, if that person can decide. */
    Optional<PersonView> named() {
        return on() && trouble().isEmpty() ? people.findByUsername(name()) : Optional.empty();
    }

    /** Returns the problem with the configured username, if any. The chair then decides, as if no one were named. */
    public Optional<Trouble> trouble() {
        String name = name();
        if (name.isEmpty()) {
            return Optional.empty();
        }
        return on()
                ? people.findByUsername(name).map(GatesByTwo::troubleWith).orElse(Optional.of(Trouble.UNKNOWN))
                : Optional.of(Trouble.OFF);
    }

    private static Optional<Trouble> troubleWith(PersonView person) {
        if (!person.enabled()) {
            return Optional.of(Trouble.DISABLED);
        }
        return person.oversees()
                ? Optional.of(Trouble.ROLE)
                : Optional.empty();
    }
}
