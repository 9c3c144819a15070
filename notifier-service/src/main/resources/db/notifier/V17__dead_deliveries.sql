-- They are asked for most, and few among millions.
CREATE INDEX deliveries_dead ON deliveries (since) WHERE state = 'dead';
