package org.hito.project.register;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.hito.testing.DemoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@DemoTest
class ProjectAggregateReaderTest {

    @Autowired
    ProjectRepository repository;

    @Autowired
    ProjectAggregateReader projectAggregateReader;

    /** The demo data have projects at every gate, so each of a project's lists is filled in at least one of them. */
    @Test
    void readsWhatTheRepositoryHasStored() {
        List<Project> stored = repository.findAll();

        assertThat(stored)
                .hasSizeGreaterThanOrEqualTo(12)
                .allSatisfy(it -> assertThat(projectAggregateReader.all(List.of(it.id())))
                        .singleElement()
                        .usingRecursiveComparison()
                        .isEqualTo(it));
    }
}
