package org.hito.identity.community;

import java.util.function.BooleanSupplier;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.CommunityProfile;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;

/** The steps that ask for nothing but people and settings. */
@Configuration(proxyBeanMethods = false)
class OwnFirstSteps {

    /** Whoever administers, whoever directs, and somebody to decide. */
    private static final int FEWEST = 3;

    private record Step(String name, String path, BooleanSupplier isDone) implements FirstStep {

        @Override
        public boolean done() {
            return isDone.getAsBoolean();
        }
    }

    @Bean
    @Order(1)
    FirstStep sayWhoWeAre(CommunityProfile profile) {
        return new Step(
                "WHO_WE_ARE",
                "/community",
                () -> !profile.name().equals(CommunityProfile.WITHOUT_NAME)
                        && !profile.territory().isEmpty());
    }

    @Bean
    @Order(2)
    FirstStep addPeople(People people) {
        return new Step(
                "PEOPLE",
                "/invitations",
                () -> !people.having(Role.DIRECTOR).isEmpty()
                        && people.enabled().size() >= FEWEST);
    }
}
