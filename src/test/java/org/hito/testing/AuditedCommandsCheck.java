package org.hito.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * A base class for tests of commands. After each test, it asserts that the test caused no difference between the stored
 * records and the audit log.
 */
public abstract class AuditedCommandsCheck {

    private final Set<String> kinds;

    @Autowired
    private RecordCheck recordCheck;

    private List<Difference> differed = List.of();

    /** @param kinds the record kinds that these commands write */
    protected AuditedCommandsCheck(String... kinds) {
        this.kinds = Set.of(kinds);
    }

    /** Another method of the same class may have tampered with a record on purpose. */
    @BeforeEach
    void recordExistingDifferences() {
        differed = recordCheck.in(Set.of(), kinds);
    }

    @AfterEach
    void assertNoNewDifferences() {
        assertThat(recordCheck.in(Set.of(), kinds)).isSubsetOf(differed);
    }
}
