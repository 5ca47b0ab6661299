package org.hito.identity.account;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.jdbc.repository.query.Modifying;
import org.springframework.data.jdbc.repository.query.Query;
import org.springframework.data.repository.ListCrudRepository;

public interface PersonRepository extends ListCrudRepository<Person, UUID> {

    Optional<Person> findByUsername(String username);

    @Query("""
            SELECT p.* FROM person p JOIN person_role r ON r.person = p.id
            WHERE r.role = :role AND p.enabled ORDER BY p.display_name
            """)
    List<Person> findEnabledByRole(String role);

    /** Deletes the person's external identities, which are usually mail addresses. */
    @Modifying
    @Query("DELETE FROM person_account WHERE person = :person")
    void deleteExternalAccounts(UUID person);

    @Query("SELECT password_hash IS NOT NULL FROM person WHERE id = :id")
    boolean hasPassword(UUID id);
}
