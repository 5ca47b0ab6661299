package org.hito.project.register;

import java.util.Optional;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.community.CommunitySettings;
import org.springframework.stereotype.Component;

/** Whether a community wants two people between an idea and its money, and whom it names as the second one. */
@Component
public class GatesByTwo {

    /** Why the person who is named decides nothing. */
    public enum Trouble {
        UNKNOWN("nobody has this username"),
        DISABLED("this account is closed"),
        ROLE("administrators and auditors decide nothing"),
        OFF("gates are not by two; set hito.projects.gates-by-two=true, or change it on the page of the community");

        private final String words;

        Trouble(String words) {
            this.words = words;
        }

        /** For the log. */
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

    /** A username, as the setting has it; empty where nobody is named. */
    public String name() {
        String named = settings.value(decider);
        return named.equals(GateDeciderSetting.NOBODY) ? "" : named;
    }

    /** The person who is named, if that person can decide. */
    Optional<PersonView> named() {
        return on() && trouble().isEmpty() ? people.findByUsername(name()) : Optional.empty();
    }

    /** What is wrong with the name: then the chair decides, as if nobody were named. */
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
