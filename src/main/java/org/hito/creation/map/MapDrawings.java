package org.hito.creation.map;

import java.util.Optional;
import org.hito.platform.print.Drawing;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Draws the cluster map from the answers of its form, in the current user's language. */
@Component
public class MapDrawings {

    private final MessageSource messages;

    public MapDrawings(MessageSource messages) {
        this.messages = messages;
    }

    /** Returns nothing if the answers have no component that can be drawn. */
    public Optional<MapDrawing> of(JsonNode answers, MapState state) {
        return draw(answers, state, null, true);
    }

    /** For a document that names the state in its own words. */
    public Optional<MapDrawing> untitled(JsonNode answers, MapState state) {
        return draw(answers, state, null, false);
    }

    /** Draws the map with a link on each component. */
    public Optional<MapDrawing> of(JsonNode answers, MapState state, MapFocus focus) {
        return draw(answers, state, focus, true);
    }

    /** The desired state for a template, or null if there is nothing to draw. */
    public @Nullable MapDrawing desired(JsonNode answers) {
        return of(answers, MapState.SHOULD_BE).orElse(null);
    }

    /** The desired state in large letters, or nothing if no component can be drawn. */
    public Optional<Drawing> forSlide(JsonNode answers) {
        return Optional.of(MapReader.read(answers))
                .filter(it -> !it.components().isEmpty())
                .map(it -> new SlideMapPainter(it, new MapTexts(messages, LocaleContextHolder.getLocale())).paint());
    }

    private Optional<MapDrawing> draw(JsonNode answers, MapState state, @Nullable MapFocus focus, boolean titled) {
        MapTexts texts = new MapTexts(messages, LocaleContextHolder.getLocale());
        return MapLayout.of(answers)
                .map(layout -> new MapDrawing(
                        new MapPainter(layout, state, texts, titled).paint(focus),
                        layout.omissions().stream()
                                .map(it ->
                                        texts.message(it.key(), it.arguments().toArray()))
                                .toList()));
    }
}
