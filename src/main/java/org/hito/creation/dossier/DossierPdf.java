package org.hito.creation.dossier;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.creation.dossier.layout.DossierLayout;
import org.hito.creation.dossier.layout.DossierLayout.Chapter;
import org.hito.creation.dossier.layout.DossierLayouts;
import org.hito.creation.map.ClusterMap;
import org.hito.creation.map.MapDrawing;
import org.hito.creation.map.MapDrawings;
import org.hito.creation.map.MapState;
import org.hito.initiative.Initiative;
import org.hito.platform.community.Colour;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.print.PdfPrinter;
import org.hito.platform.print.PdfSheet;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Prints a submitted dossier as a PDF with its fingerprint. It draws the map; other charts are printed as their answers. */
@Component
public class DossierPdf {

    private final ReadDossier read;
    private final DossierLayouts layouts;
    private final MapDrawings drawings;
    private final PdfPrinter printer;
    private final DateFormatter dateFormatter;

    DossierPdf(
            ReadDossier read,
            DossierLayouts layouts,
            MapDrawings drawings,
            PdfPrinter printer,
            DateFormatter dateFormatter) {
        this.read = read;
        this.layouts = layouts;
        this.drawings = drawings;
        this.printer = printer;
        this.dateFormatter = dateFormatter;
    }

    /**
     * Within one version of Hito, the same submission and language give the same bytes, unless the user is recused from the
     * submission before it.
     */
    public byte[] print(Initiative initiative, FrozenDossier frozen) {
        return render(initiative.name(), initiative.reference(), frozen, read.frozen(frozen));
    }

    /** A proof is written without a signed-in user. It has the earlier submissions too, so the changes reveal nothing more. */
    public byte[] printForProof(Initiative initiative, FrozenDossier frozen) {
        return render(initiative.name(), initiative.reference(), frozen, read.frozen(frozen, item -> true));
    }

    byte[] render(String name, String reference, FrozenDossier frozen, DossierView dossier) {
        Locale language = LocaleContextHolder.getLocale();
        DossierLayout layout = layouts.of(dossier, language);
        Map<String, Object> values = Map.of(
                "language",
                language.getLanguage(),
                "name",
                name,
                "reference",
                reference,
                "dossier",
                dossier,
                "layout",
                layout,
                "maps",
                layout.chapters().stream()
                        .collect(Collectors.toMap(Chapter::anchor, it -> maps(it.section()), (first, second) -> first)),
                "colour",
                Colour.OF_HITO.hex(),
                "dates",
                dateFormatter);
        UUID pdfId = UUID.nameUUIDFromBytes((frozen.id() + language.getLanguage()).getBytes(StandardCharsets.UTF_8));
        return printer.print(new PdfSheet("creation/dossier-paper", values, language, pdfId, frozen.at()));
    }

    /** Today's cluster, and the desired one if it has something more. Empty for a step without a map. */
    private List<MapDrawing> maps(DossierView.Section section) {
        ClusterMap map = section.picture() == null ? null : section.picture().map();
        if (map == null) {
            return List.of();
        }
        boolean differ = map.boxes().stream().anyMatch(ClusterMap.Box::planned)
                || map.lines().stream().anyMatch(ClusterMap.Line::planned);
        return Stream.of(MapState.AS_IS, MapState.SHOULD_BE)
                .filter(state -> state == MapState.AS_IS || differ)
                .flatMap(state -> drawings.of(section.data(), state).stream())
                .toList();
    }
}
