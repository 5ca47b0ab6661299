package org.hito.creation.dossier.web;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Function;
import org.hito.creation.dossier.VisibleDossiers;
import org.hito.creation.map.MapDrawing;
import org.hito.creation.map.MapDrawings;
import org.hito.creation.map.MapState;
import org.hito.initiative.Initiative;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.download.GeneratedFile;
import org.hito.platform.print.Drawing;
import org.hito.platform.print.DrawingPng;
import org.hito.platform.print.DrawingSvg;
import org.hito.platform.problem.NotFound;
import org.hito.platform.text.EnumParser;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/** Builds the HTTP responses that download the cluster map as an image. Whoever may open the map's page gets them. */
@Component
class MapDownloads {

    static final String SVG = "image/svg+xml";

    private final VisibleDossiers dossiers;
    private final MapDrawings drawings;
    private final CommunityProfile community;
    private final MessageSource messages;

    MapDownloads(VisibleDossiers dossiers, MapDrawings drawings, CommunityProfile community, MessageSource messages) {
        this.dossiers = dossiers;
        this.drawings = drawings;
        this.community = community;
        this.messages = messages;
    }

    /** Reads the parameter {@code view}, which defaults to today's state. */
    static MapState state(@Nullable String view) {
        return Objects.requireNonNullElse(EnumParser.ofNullable(MapState.values(), view), MapState.AS_IS);
    }

    ResponseEntity<byte[]> svg(String id, @Nullable String view) {
        return download(id, state(view), SVG, "svg", it -> DrawingSvg.of(it).getBytes(StandardCharsets.UTF_8));
    }

    ResponseEntity<byte[]> png(String id, @Nullable String view) {
        return download(id, state(view), MediaType.IMAGE_PNG_VALUE, "png", DrawingPng::of);
    }

    private ResponseEntity<byte[]> download(
            String id, MapState state, String type, String extension, Function<Drawing, byte[]> writer) {
        Initiative initiative = dossiers.initiative(Ids.ofInitiative(id));
        MapDrawing map = dossiers.map(initiative)
                .flatMap(step -> drawings.of(step.data(), state))
                .orElseThrow(() -> new NotFound("problem.map-not-found"));
        String name = "%s - %s - %s.%s"
                .formatted(
                        initiative.reference(),
                        message("creation.map.title"),
                        message("creation.map.view." + state),
                        extension);
        return new GeneratedFile(name, type)
                .download(
                        writer.apply(map.drawing().withBrand(community.onPaper().hex())));
    }

    private String message(String key) {
        return messages.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
