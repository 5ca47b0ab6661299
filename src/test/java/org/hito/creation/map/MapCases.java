package org.hito.creation.map;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.hito.platform.i18n.MessageBundles;
import org.springframework.context.i18n.LocaleContextHolder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Answers of the map's form, and their drawings. */
final class MapCases {

    private static final MapDrawings DRAWINGS = new MapDrawings(MessageBundles.of("i18n/creation"));

    private MapCases() {}

    static ObjectNode cacao() {
        return (ObjectNode) JsonMapper.shared().readTree(MapCases.class.getResourceAsStream("/maps/cacao.json"));
    }

    static MapDrawing draw(JsonNode answers, MapState state) {
        return draw(drawings -> drawings.of(answers, state));
    }

    static MapDrawing draw(Function<MapDrawings, Optional<MapDrawing>> how) {
        LocaleContextHolder.setLocale(Locale.forLanguageTag("es-CO"));
        try {
            return how.apply(DRAWINGS).orElseThrow();
        } finally {
            LocaleContextHolder.resetLocaleContext();
        }
    }

    static ObjectNode component(ObjectNode answers, String name, String role) {
        return answers.withArray("components").addObject().put("name", name).put("role", role);
    }

    static ObjectNode link(ObjectNode answers, String from, String to) {
        return answers.withArray("links").addObject().put("from", from).put("to", to);
    }
}
