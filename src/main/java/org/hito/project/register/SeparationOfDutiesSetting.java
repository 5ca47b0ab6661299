package org.hito.project.register;

import java.util.List;
import org.hito.identity.community.CommunitySetting;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/**
 * The setting that bars a person who proposed or planned a project from deciding whether it passes to its next stage.
 */
@Component
@Order(10)
class SeparationOfDutiesSetting implements CommunitySetting {

    static final String ON = "ON";
    private static final String OFF = "OFF";

    private final Environment environment;

    SeparationOfDutiesSetting(Environment environment) {
        this.environment = environment;
    }

    @Override
    public String name() {
        return "GATES_BY_TWO";
    }

    @Override
    public String configured() {
        return environment.getProperty("hito.projects.gates-by-two", Boolean.class, false) ? ON : OFF;
    }

    @Override
    public List<SettingChoice> choices() {
        return List.of(new SettingChoice(ON, null), new SettingChoice(OFF, null));
    }
}
