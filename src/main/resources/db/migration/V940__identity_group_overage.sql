-- True while the provider left the groups out of the account's latest sign-in, so that its roles could not follow the rules.
ALTER TABLE person_account ADD COLUMN group_overage boolean NOT NULL DEFAULT false;
