package org.hito.platform.layout;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommunityNameTest {

    @ParameterizedTest
    @CsvSource({
        "Cámara de Comercio del Sur de Antioquia,Cámara de Comercio,del Sur de Antioquia",
        "CAMARA DE COMERCIO DE LA SABANA,CAMARA DE COMERCIO,DE LA SABANA",
        "Comunidad Cluster,'',Comunidad Cluster",
        "Cámara de Comercio,'',Cámara de Comercio"
    })
    void splitsTheChamberOfCommercePrefixFromTheName(String name, String shared, String own) {
        assertThat(CommunityName.of(name)).isEqualTo(new CommunityName(shared, own));
    }
}
