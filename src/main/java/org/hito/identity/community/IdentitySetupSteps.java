package org.hito.identity.community;

import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.community.CommunityProfile;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;

/**
 * Declares the steps of a new installation's setup checklist that concern users and settings, such as adding a second
 * administrator.
 */
@Configuration(proxyBeanMethods = false)
class IdentitySetupSteps {

    /** An administrator, a director and a person who decides. */
    private static final int FEWEST = 3;

    @Bean
    @Order(1)
    SetupStep sayWhoWeAre(CommunityProfile profile) {
        return new SetupStep.Simple(
                "WHO_WE_ARE",
                "/community",
                false,
                () -> !profile.name().equals(CommunityProfile.WITHOUT_NAME)
                        && !profile.territory().isEmpty());
    }

    @Bean
    @Order(2)
    SetupStep addPeople(People people) {
        return new SetupStep.Simple(
                "PEOPLE",
                "/invitations",
                false,
                () -> !people.withRole(Role.DIRECTOR).isEmpty()
                        && people.enabled().size() >= FEWEST);
    }

    @Bean
    @Order(11)
    SetupStep addSecondAdministrator(People people) {
        return new SetupStep.Simple(
                "SECOND_ADMINISTRATOR",
                "/invitations/new",
                true,
                () -> people.withRole(Role.ADMINISTRATOR).size() > 1);
    }

    @Bean
    @Order(13)
    SetupStep nameDataController(CommunityProfile profile) {
        return new SetupStep.Simple(
                "DATA_CONTROLLER",
                "/community#part-PERSONAL_DATA",
                true,
                () -> profile.controller().isPresent());
    }
}
