package org.hito.assurance.proof;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.hito.audit.Difference;
import org.hito.audit.HeldValue;
import org.jspecify.annotations.Nullable;

/** What the tables of the server say otherwise than their entries, by what a proof brings of both: the same that its check finds. */
final class SpoiledRecords {

    private static final String SEALED = "sealed";
    private static final String MODEL = "model";

    private SpoiledRecords() {}

    /** Asked once the papers are written, since only then they are hashed. */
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

    /** One entry seals many models: the value tells which one it is of. */
    private static @Nullable String named(Paper paper, @Nullable String sha256) {
        String model = paper.of().get(MODEL);
        return model == null || sha256 == null ? sha256 : "{\"" + model + "\":\"" + sha256 + "\"}";
    }
}
