package org.hito.creation.dossier;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.hito.creation.dossier.ClusterMapView.View;
import org.hito.creation.dossier.DossierView.Picture;
import org.hito.creation.dossier.DossierView.Section;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Tests exploring the cluster map. */
class ClusterMapViewTest {

    private final ObjectNode data = (ObjectNode)
            JsonMapper.shared()
                    .readTree(
                            """
            {"components": [
               {"name": "Hilos", "role": "INPUT", "state": "AS_IS"},
               {"name": "Vestidos", "role": "OUTPUT", "state": "AS_IS"},
               {"name": "Laboratorio", "role": "SUPPORT", "state": "SHOULD_BE"}],
             "links": [
               {"from": "Hilos", "to": "Vestidos", "strength": "HIGH"},
               {"from": "Laboratorio", "to": "Vestidos", "strength": "LOW"},
               {"from": "Laboratorio", "to": "Hilos", "strength": "NONE"}]}
            """);

    @Test
    void aPlannedComponentAndItsConnectionsAreMarkedAsMissing() {
        ClusterMapView map = read(null);
        assertThat(map.gaps()).isEqualTo(1);
        assertThat(map.map().lines()).extracting(map::missing).containsExactly(false, true, true);
        assertThat(map.map().boxes()).isNotEmpty().noneMatch(map::faded);
        assertThat(map.joints()).isEmpty();
    }

    @Test
    void selectingAComponentFadesUnconnectedOnes() {
        ClusterMap.Box threads = read(1).chosen();
        data.withArray("links").remove(2);
        ClusterMapView map = read(1);
        assertThat(map.chosen()).isEqualTo(threads);
        assertThat(map.map().boxes())
                .filteredOn(map::faded)
                .extracting(ClusterMap.Box::title)
                .containsExactly("Laboratorio");
        assertThat(map.map().lines()).extracting(map::faded).containsExactly(false, true);
        assertThat(map.joints()).singleElement().satisfies(connection -> {
            assertThat(connection.other().title()).isEqualTo("Vestidos");
            assertThat(connection.out()).isTrue();
        });
    }

    @Test
    void anUnknownComponentNumberSelectsNothing() {
        assertThat(read(9).chosen()).isNull();
    }

    @Test
    void aDossierWithoutAMapHasNoView() {
        assertThat(ClusterMapView.of(dossier(), View.AS_IS, null)).isEmpty();
    }

    private ClusterMapView read(@Nullable Integer component) {
        Picture picture = new Picture("Mapa", List.of(), List.of(), ClusterMap.of(data));
        Section section = new Section(
                "map-cluster",
                "UserTask_MapCluster",
                "Mapa",
                Instant.EPOCH,
                "Ana",
                0,
                List.of(),
                data,
                picture,
                List.of(),
                null,
                false,
                List.of(),
                null);
        return ClusterMapView.of(dossier(section), View.AS_IS, component).orElseThrow();
    }

    private static DossierView dossier(Section... sections) {
        return new DossierView(Phase.STRATEGY, 1, null, List.of(sections), List.of(), List.of(), List.of(), List.of());
    }
}
