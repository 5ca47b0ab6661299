package org.hito.firms.anchor;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.ParticipantRegister;
import org.springframework.stereotype.Component;

/**
 * Builds the diagram of an initiative's anchor firms (large firms that help smaller ones grow), placing each firm by
 * its position in the value chain.
 */
@Component
public class AnchorMapBuilder {

    private final ParticipantRegister register;

    AnchorMapBuilder(ParticipantRegister register) {
        this.register = register;
    }

    public AnchorMap map(UUID initiative, List<AnchorFirm> anchors) {
        Map<UUID, ChainLink> links = new HashMap<>();
        register.of(initiative).forEach(it -> {
            ChainLink link = it.actor().chainLink();
            if (link != null) {
                links.put(it.organisation(), link);
            }
        });
        return AnchorMap.of(anchors, links);
    }
}
