package org.hito.project.register;

import java.util.List;
import java.util.stream.Stream;
import org.hito.identity.People;
import org.hito.identity.community.CommunitySetting;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/**
 * The setting that names who decides on a project's stages when the director may not, because the director proposed or
 * planned that project.
 */
@Component
@Order(20)
class GateDeciderSetting implements CommunitySetting {

    static final String NOBODY = "NOBODY";

    private final Environment environment;
    private final People people;

    GateDeciderSetting(Environment environment, People people) {
        this.environment = environment;
        this.people = people;
    }

    @Override
    public String name() {
        return "GATE_DECIDER";
    }

    /** A username. */
    @Override
    public String configured() {
        String named = environment.getProperty("hito.projects.gate-decider", "").strip();
        return named.isEmpty() ? NOBODY : named;
    }

    @Override
    public List<SettingChoice> choices() {
        return Stream.concat(
                        Stream.of(new SettingChoice(NOBODY, null)),
                        people.enabled().stream()
                                .filter(it -> !it.oversees())
                                .map(it -> new SettingChoice(it.username(), it.displayName())))
                .toList();
    }
}
