package org.hito.council.body;

import java.util.Optional;
import org.hito.identity.community.SetupStep;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;

/** The onboarding steps for the council that decides on milestones: create it, then fill its seats. */
@Configuration(proxyBeanMethods = false)
class CouncilSetupSteps {

    private static final String BODIES = "/bodies";

    @Bean
    @Order(20)
    SetupStep makeCouncil(Bodies bodies) {
        return new SetupStep() {

            @Override
            public String name() {
                return "COUNCIL";
            }

            @Override
            public String path() {
                return BODIES;
            }

            @Override
            public boolean done() {
                return promoters(bodies).isPresent();
            }
        };
    }

    @Bean
    @Order(21)
    SetupStep fillSeats(Bodies bodies) {
        return new SetupStep() {

            @Override
            public String name() {
                return "SEATS";
            }

            @Override
            public String path() {
                return promoters(bodies).map(it -> BODIES + "/" + it.id()).orElse(BODIES);
            }

            @Override
            public boolean done() {
                return promoters(bodies).filter(it -> bodies.canDecide(it.id())).isPresent();
            }
        };
    }

    private static Optional<Body> promoters(Bodies bodies) {
        return bodies.communityCouncil()
                .map(bodies::get)
                .or(() -> bodies.all().stream()
                        .filter(it -> it.kind() == BodyKind.PROMOTER_COUNCIL && !it.retired())
                        .findFirst());
    }
}
