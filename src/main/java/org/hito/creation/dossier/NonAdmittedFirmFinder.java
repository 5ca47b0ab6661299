package org.hito.creation.dossier;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.organisation.register.Standing;
import org.hito.platform.text.SearchPatterns;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Finds the organisations named in a dossier that the admission rules reject or find incomplete, with the reasons. */
@Component
public class NonAdmittedFirmFinder {

    private static final Set<Standing> OUTSIDE = Set.of(Standing.NOT_ADMITTED, Standing.TO_COMPLETE);

    private final ParticipantRegister register;

    NonAdmittedFirmFinder(ParticipantRegister register) {
        this.register = register;
    }

    public List<RegisteredParticipant> of(UUID initiative, DossierView dossier) {
        Set<String> texts = new HashSet<>();
        dossier.sections().forEach(it -> collect(it.data(), texts));
        return register.of(initiative).stream()
                .filter(it -> OUTSIDE.contains(it.standing()))
                .filter(it -> texts.contains(SearchPatterns.plain(it.actor().name())))
                .toList();
    }

    private static void collect(JsonNode data, Set<String> texts) {
        if (data.isString()) {
            texts.add(SearchPatterns.plain(data.asString()));
        }
        data.forEach(it -> collect(it, texts));
    }
}
