CREATE TABLE IF NOT EXISTS payments (id integer PRIMARY KEY, cents integer NOT NULL);
