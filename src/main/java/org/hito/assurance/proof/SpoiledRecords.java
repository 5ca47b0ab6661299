package org.hito.assurance.proof;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.hito.audit.Difference;
import org.hito.audit.HeldValue;
import org.jspecify.annotations.Nullable;

/** Finds the records in a proof that differ from their audit entries. The proof's own verifier finds the same ones. */
final class SpoiledRecords {

    private static final String SEALED = "sealed";
    private static final String MODEL = "model";

    private SpoiledRecords() {}

    /** Call this after the documents are written, because only then are they hashed. */
    static List<Difference> of(Contents contents, ProofZip written) {
        List<Difference> found = new ArrayList<>();
        Set<String> told = new HashSet<>();
        for (HeldValue it : contents.records()) {
            if (it.differs() != null) {
                found.add(it.differs());
                told.add(it.stream() + " " + it.seq() + " " + it.at());
            }
        }
        for (Paper it : contents.papers()) {
            Place place = it.sealed();
            if (place != null && place.sha256() != null) {
                String now = it.gone() ? null : written.sha256(it.path());
                if (!place.sha256().equals(now)
                        && told.add(place.stream().name() + " " + place.entry() + " " + place.at())) {
                    found.add(differs(it, place, now));
                }
            }
        }
        return found;
    }

    private static Difference differs(Paper paper, Place sealed, @Nullable String now) {
        return new Difference(
                kind(paper.kind()),
                paper.of(),
                "sha256",
                named(paper, sealed.sha256()),
                named(paper, now),
                sealed.stream().name(),
                sealed.entry(),
                null);
    }

    private static String kind(String paper) {
        return paper.equals(SEALED) ? "dossier" : paper.equals("models") ? MODEL : paper;
    }

    /** One entry seals many models, so the value includes the model's name. */
    private static @Nullable String named(Paper paper, @Nullable String sha256) {
        String model = paper.of().get(MODEL);
        return model == null || sha256 == null ? sha256 : "{\"" + model + "\":\"" + sha256 + "\"}";
    }
}
