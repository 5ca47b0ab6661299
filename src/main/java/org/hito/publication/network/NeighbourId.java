package org.hito.publication.network;

import java.util.UUID;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.springframework.stereotype.Component;

/** The id of another community, as the target of a command. The community itself is loaded only after the permission check. */
record NeighbourId(UUID id) {

    @Component
    static class Loader implements SubjectLoader<NeighbourId> {

        @Override
        public NeighbourId find(Target target) {
            return new NeighbourId(target.id("problem.community-not-found"));
        }

        @Override
        public String page(NeighbourId neighbour) {
            return "/communities";
        }
    }
}
