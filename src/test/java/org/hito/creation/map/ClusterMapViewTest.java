package org.hito.creation.map;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Tests exploring the cluster map. */
class ClusterMapViewTest {

    private final ObjectNode data = (ObjectNode) JsonMapper.shared().readTree("""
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
        assertThat(map.joints()).isEmpty();
    }

    @Test
    void selectingAComponentListsItsConnections() {
        ClusterMap.Box threads = read(1).chosen();
        data.withArray("links").remove(2);
        ClusterMapView map = read(1);
        assertThat(map.chosen()).isEqualTo(threads);
        assertThat(map.joints()).singleElement().satisfies(connection -> {
            assertThat(connection.other().title()).isEqualTo("Vestidos");
            assertThat(connection.out()).isTrue();
        });
    }

    @Test
    void anUnknownComponentNumberSelectsNothing() {
        assertThat(read(9).chosen()).isNull();
    }

    private ClusterMapView read(@Nullable Integer component) {
        return ClusterMapView.of(ClusterMap.of(data), List.of(), component);
    }
}
