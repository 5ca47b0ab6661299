package org.hito.initiative;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.hito.testing.DemoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@DemoTest
class InitiativeReaderTest {

    @Autowired
    InitiativeRepository repository;

    @Autowired
    InitiativeReader initiativeReader;

    @Test
    void readsWhatTheRepositoryHasStored() {
        List<Initiative> stored = repository.findAll();

        assertThat(stored)
                .hasSizeGreaterThanOrEqualTo(6)
                .allSatisfy(it -> assertThat(initiativeReader.all(List.of(it.id())))
                        .singleElement()
                        .usingRecursiveComparison()
                        .isEqualTo(it));
    }
}
